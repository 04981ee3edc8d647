package dev.weir.engine.analyzer.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds and edits the calls of the sequence functions in SQL. Stateless. */
public final class SequenceCalls {
  public static final String NEXTVAL = "nextval";
  public static final String CURRVAL = "currval";
  public static final String SETVAL = "setval";

  private static final List<String> FUNCTIONS = List.of(NEXTVAL, CURRVAL, SETVAL);
  private static final String OF_COLUMN = "pg_get_serial_sequence";

  private static final List<String> REPEATING =
      List.of("nullif", "pg_op_nullif", "split_part", "fmod", "round_even");

  /** The operators and functions that evaluate each argument once. Any other may be a macro. */
  private static final Pattern EVALUATING_ONCE =
      Pattern.compile(
          "\\W+|setval|min|max|format|printf|to_char|rtrim|weir_limit_length|(pg_)?(concat|lpad)|pg_op_(add|subtract|multiply|concat|text|integer|widen|digits|numeric|watched|to_float|parameter_sum|divide_doubles)(_once|_doubles|_by_double)?");

  private SequenceCalls() {}

  public static boolean isFunction(String name) {
    return FUNCTIONS.contains(name.toLowerCase(Locale.ROOT));
  }

  /** Lists the calls in a query. */
  public static List<Expr.Call> list(ParsedStatement query) {
    return query.repeatable() || !mayOccurIn(query.sql())
        ? List.of()
        : query.root().findAll(Expr.Call.class).stream()
            .filter(call -> isFunction(call.name()))
            .toList();
  }

  /** Returns whether a query has calls, and is run rather than explained. */
  public static boolean areEvaluated(ParsedStatement query) {
    return query.mode() == Dialect.Mode.RUN && !list(query).isEmpty();
  }

  /** Returns whether running a query can change a sequence. */
  public static boolean changesSequence(ParsedStatement query) {
    return query.mode() == Dialect.Mode.RUN
        && list(query).stream().anyMatch(call -> !call.name().equals(CURRVAL));
  }

  /** Returns whether any statement or expression has a call. */
  public static boolean occurIn(String sql) {
    return count(sql) > 0;
  }

  /** Returns whether any statement or expression has a call that changes a sequence. */
  public static boolean changeOccursIn(TokenSpan tokens) {
    return positions(tokens).stream().anyMatch(call -> !tokens.get(call).isNamed(CURRVAL));
  }

  public static int count(String sql) {
    return mayOccurIn(sql) ? positions(TokenSpan.of(sql)).size() : 0;
  }

  private static boolean mayOccurIn(String sql) {
    // Every request passes here, so one scan for the common suffix comes first.
    return Dialect.mentions(sql, "val")
        && FUNCTIONS.stream().anyMatch(name -> Dialect.mentions(sql, name));
  }

  private static List<Integer> positions(TokenSpan tokens) {
    return IntStream.range(0, tokens.size())
        .filter(
            i ->
                tokens.get(i).isName()
                    && tokens.is(i + 1, "(")
                    && isFunction(tokens.get(i).value()))
        .boxed()
        .toList();
  }

  /**
   * Removes {@code pg_catalog}, {@code regclass} and {@code pg_get_serial_sequence} from the calls,
   * and maps the names that are literals.
   */
  public static EditedText normalize(String sql, UnaryOperator<SequenceReference> names) {
    TokenSpan tokens = TokenSpan.of(sql);
    List<EditedText.Edit> edits = new ArrayList<>();
    for (int call : positions(tokens)) {
      if (call >= 2 && tokens.is(call - 2, "pg_catalog", ".")) {
        edits.add(replace(tokens.slice(call - 2, call), " "));
      }
      normalizeName(tokens.from(call + 2), names, edits);
    }
    return EditedText.of(sql, edits);
  }

  private static void normalizeName(
      TokenSpan tokens, UnaryOperator<SequenceReference> names, List<EditedText.Edit> edits) {
    int at = tokens.is(0, "pg_catalog", ".", OF_COLUMN) ? 2 : 0;
    int end = tokens.after(0);
    if (tokens.is(at, OF_COLUMN, "(")) {
      edits.add(replace(tokens.slice(0, at + 2), "concat_ws('" + SequenceReference.COLUMN + "', "));
      end = tokens.after(at + 1);
      at += 2;
    }
    Token name = tokens.at(at);
    if (name.kind() == Token.Kind.STRING && tokens.at(at + 1).isSymbolIn(",):")) {
      SequenceReference.find(name.value())
          .filter(written -> !names.apply(written).equals(written))
          .ifPresent(
              written ->
                  edits.add(
                      new EditedText.Edit(name, SqlText.string(names.apply(written).text()))));
    }
    if (tokens.is(end, ":", ":", "regclass")) {
      edits.add(replace(tokens.slice(end, end + 3), ""));
    }
  }

  private static EditedText.Edit replace(TokenSpan tokens, String text) {
    return new EditedText.Edit(tokens.getFirst().start(), tokens.getLast().end(), text);
  }

  /** Lists the names in the calls that a default may have: {@code nextval} of a literal. */
  public static List<String> listNames(String sql) {
    return literalCalls(sql).stream().map(call -> call.get(2).value()).toList();
  }

  /** Replaces each of those calls with the SQL for its name. */
  public static String replaceCalls(String sql, UnaryOperator<String> replacement) {
    return EditedText.of(
            sql,
            literalCalls(sql).stream()
                .map(call -> replace(call, replacement.apply(call.get(2).value())))
                .toList())
        .text();
  }

  private static List<TokenSpan> literalCalls(String sql) {
    if (!mayOccurIn(sql)) {
      return List.of();
    }
    TokenSpan tokens = TokenSpan.of(sql);
    return positions(tokens).stream()
        .filter(
            i ->
                tokens.get(i).isNamed(NEXTVAL)
                    && tokens.at(i + 2).kind() == Token.Kind.STRING
                    && tokens.is(i + 3, ")"))
        .map(i -> tokens.slice(i, i + 4))
        .toList();
  }

  /** Warns where {@code nextval} may be evaluated earlier or more often than in PostgreSQL. */
  public static List<String> warnings(ParsedStatement query) {
    List<Expr.Call> calls =
        list(query).stream().filter(call -> call.name().equals(NEXTVAL)).toList();
    List<String> warnings = new ArrayList<>();
    if (calls.stream().anyMatch(SequenceCalls::isSorted)) {
      warnings.add(
          "nextval is evaluated before ORDER BY, so its values may not follow that order. Sort in a subquery, or use row_number().");
    }
    if (calls.stream().flatMap(SequenceCalls::enclosing).anyMatch(SequenceCalls::mayBeRepeated)) {
      warnings.add(
          "This expression may evaluate nextval more than once for a row. Call nextval in a subquery, and use its column.");
    }
    return warnings;
  }

  /** Returns whether a call is inside an argument that a built-in macro evaluates twice. */
  static boolean isRepeated(Expr.Call call) {
    return enclosing(call)
        .anyMatch(
            node ->
                node.parent() instanceof Expr.Call outer
                    && REPEATING.contains(outer.name())
                    && outer.arguments().indexOf(node) == 0);
  }

  /** Returns a call and the expressions around it, within its query. */
  private static Stream<Node> enclosing(Node call) {
    return Stream.iterate(call, Expr.class::isInstance, Node::parent);
  }

  private static boolean mayBeRepeated(Node operand) {
    return switch (operand.parent()) {
      case Expr.Call call -> !EVALUATING_ONCE.matcher(call.name()).matches();
      case Expr.Case choice -> choice.conditions().contains(operand);
      case Expr.Operation operation -> operation.operator() == Operator.IN;
      case null, default -> false;
    };
  }

  private static boolean isSorted(Node call) {
    Node node = call;
    while (node != null && !(node instanceof Query)) {
      node = node.parent();
    }
    return node instanceof Query.Select select
        && select.modifiers().stream().anyMatch(Query.OrderBy.class::isInstance);
  }

  /** Returns the error for a call in a place such as {@code a view}. */
  public static WeirException refusedIn(String place) {
    return new WeirException(
        ErrorCode.FUNCTION_NOT_ALLOWED,
        "nextval, currval and setval cannot be used in " + place,
        "Call them in your own query or write, or set a column's default to nextval('name'). To number the rows of a result, use row_number().");
  }
}
