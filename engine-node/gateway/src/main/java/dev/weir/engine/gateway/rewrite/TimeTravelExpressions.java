package dev.weir.engine.gateway.rewrite;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the expression in {@code AT (TIMESTAMP => expression)} with its value, so that the
 * gateway, the result cache and the compute node select the same snapshot. Thread-safe.
 */
public record TimeTravelExpressions(StatementCache statements, SessionOpener sessions) {
  private static final int EXPRESSIONS_MAX = 20;

  /**
   * The gateway evaluates the expression without admission, so it must be cheap: only these
   * functions and keywords can precede a parenthesis.
   */
  private static final List<String> CALLS =
      List.of(
          "ago",
          "cast",
          "date_add",
          "date_trunc",
          "interval",
          "make_date",
          "make_timestamp",
          "now",
          "to_timestamp",
          "today",
          "transaction_timestamp");

  /** The macros into which PostgreSQL's dialect translates date arithmetic. */
  private static final Pattern OPERATORS =
      Pattern.compile(
          "pg_op_(add|subtract|multiply|divide|to_float|narrow|widen|iso|moment|date_trunc)(_once|_doubles|_by_double)?");

  private static final Pattern CLAUSE = Pattern.compile("(?i)timestamp\\s*+=>");

  RewrittenRequest evaluate(RewrittenRequest current, QueryContext submitted) {
    String sql = current.sql();
    if (current.trino()
        || !Dialect.mentions(sql, "timestamp")
        || !CLAUSE.matcher(sql).find()
        || !statements.findCommand(sql).map(TimeTravelExpressions::runsItsQuery).orElse(true)) {
      return current;
    }
    QueryContext context = submitted.withRequest(current.request());
    return current.edit(EditedText.of(sql, listEdits(context, TokenSpan.of(sql))));
  }

  /** A stored query must not be fixed to the time of its creation. */
  private static boolean runsItsQuery(Command command) {
    return command instanceof DataCommand
        || command instanceof ExportCommand
        || command instanceof TableCommand.CreateTableAs
        || command instanceof ShowCommand.DescribeQuery;
  }

  private List<EditedText.Edit> listEdits(QueryContext context, TokenSpan tokens) {
    List<EditedText.Edit> edits = new ArrayList<>();
    Map<String, String> values = new HashMap<>();
    int next = 0;
    while (next < tokens.size()) {
      int at = next++;
      if (!tokens.is(at, "AT", "(", "TIMESTAMP", "=", ">") || tokens.closing(at + 1) < 0) {
        continue;
      }
      next = tokens.closing(at + 1);
      TokenSpan time = tokens.inside(at + 1).from(3);
      if (needsEvaluation(time)) {
        if (edits.size() == EXPRESSIONS_MAX) {
          throw invalid(
              "the statement has more than " + EXPRESSIONS_MAX + " expressions in AT", null);
        }
        String value = values.computeIfAbsent(time.text(), text -> literalOf(context, time));
        edits.add(new EditedText.Edit(time.getFirst().start(), time.getLast().end(), value));
      }
    }
    return edits;
  }

  private boolean needsEvaluation(TokenSpan time) {
    if (time.isEmpty()
        || (time.size() == 1 && !time.getFirst().isName())
        || time.stream().anyMatch(token -> token.kind() == Token.Kind.PARAMETER)) {
      return false;
    }
    // The evaluation uses the same cached tree.
    Expr expression = ((Expr.Call) parse(time).root().loneExpression()).arguments().getFirst();
    return !((expression instanceof Expr.Cast cast ? cast.operand() : expression)
        instanceof Expr.Literal);
  }

  private static String selectMicroseconds(TokenSpan time) {
    return "SELECT epoch_us((" + time.text() + "))";
  }

  private ParsedStatement parse(TokenSpan time) {
    try {
      return sessions.parse(selectMicroseconds(time));
    } catch (WeirException e) {
      throw invalid("the time in AT is invalid: " + e.getMessage(), e);
    }
  }

  private String literalOf(QueryContext context, TokenSpan time) {
    for (int i = 0; i < time.size(); i++) {
      if (time.startsQuery(i)
          || time.is(i, "[")
          || (time.get(i).isName() && time.is(i + 1, "(") && !isCheap(time.get(i)))) {
        throw invalid("the time in AT cannot use " + time.get(i).text(), null);
      }
    }
    QueryContext plain = context.withRequest(context.request().withFilters(List.of()));
    try (SqlSession session = sessions.openEmpty(plain, selectMicroseconds(time))) {
      try (Statement statement = session.connection().createStatement();
          ResultSet result = statement.executeQuery(session.sql())) {
        if (!result.next() || result.getObject(1) == null) {
          throw invalid("the time in AT is NULL or infinite", null);
        }
        return "'" + Instant.ofEpochMilli(result.getLong(1) / 1000) + "'";
      } catch (SQLException e) {
        throw invalid("the time in AT is invalid: " + session.failure(e).getMessage(), e);
      }
    }
  }

  private static boolean isCheap(Token function) {
    return function.isWordIn(CALLS) || OPERATORS.matcher(function.text()).matches();
  }

  private static WeirException invalid(String message, @Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.VALUE_ERROR,
        message,
        "Write a timestamp, or date arithmetic such as now() - INTERVAL 1 HOUR.",
        cause);
  }
}
