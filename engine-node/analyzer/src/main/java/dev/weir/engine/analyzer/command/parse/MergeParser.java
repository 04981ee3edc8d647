package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DataCommand.With;
import dev.weir.engine.analyzer.command.MergeClause;
import dev.weir.engine.analyzer.command.MergeClause.Action;
import dev.weir.engine.analyzer.command.MergeClause.Match;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Parses MERGE INTO. Stateless. */
final class MergeParser {
  /** Maximum number of WHEN clauses. Each adds an expression per column to the generated query. */
  private static final int CLAUSES_MAX = 200;

  private MergeParser() {}

  static Command merge(TokenCursor reader, @Nullable With with) {
    reader.expect("MERGE");
    reader.expect("INTO");
    TableIdentifier table = ChangeParser.target(reader, with);
    String alias = ChangeParser.alias(reader);
    reader.expect("USING");
    SqlSlice source =
        SqlSlice.readUntil(
            reader, "a table or a subquery", ClauseEnd.ofTables(new SourceEnd(reader)));
    boolean on = reader.expectOneOf("ON", "USING").equals("ON");
    SqlSlice condition = on ? ChangeParser.expression(reader, "WHEN") : null;
    List<String> using = on ? List.of() : reader.nameList("the name of a column");
    List<MergeClause> clauses = new ArrayList<>();
    do {
      clauses.add(clause(reader, clauses));
    } while (reader.peek().isWord("WHEN"));

    return DataParser.returning(
        reader,
        alias,
        new DataCommand.Merge(table, alias, source, condition, using, List.copyOf(clauses), with));
  }

  /** Recognizes the ON or USING of the MERGE, which follows those of any joins in the source. */
  private static final class SourceEnd implements Predicate<Token> {
    private final TokenCursor reader;
    private int conditionsDue;

    SourceEnd(TokenCursor reader) {
      this.reader = reader;
    }

    @Override
    public boolean test(Token token) {
      if (token.isWord("JOIN")) {
        conditionsDue++;
      } else if (Stream.of("CROSS", "NATURAL", "POSITIONAL").anyMatch(token::isWord)) {
        conditionsDue--;
      } else if (token.isWord("ON") || (token.isWord("USING") && reader.peek(1).isSymbol('('))) {
        return conditionsDue-- <= 0;
      }
      return token.isWord("WHEN") || (token.isSymbol(',') && !reader.peek(1).isSymbol('('));
    }
  }

  private static MergeClause clause(TokenCursor reader, List<MergeClause> earlier) {
    Token when = reader.peek();
    reader.expect("WHEN");
    if (earlier.size() == CLAUSES_MAX) {
      throw CommandParser.notSupported(
          reader,
          when,
          "a MERGE has at most " + CLAUSES_MAX + " WHEN clauses",
          "Combine clauses with CASE expressions.");
    }
    Match match = match(reader);
    if (earlier.stream().anyMatch(each -> each.match() == match && each.condition() == null)) {
      throw reader.error(
          when,
          "this clause is unreachable: an earlier WHEN " + match.keywords() + " has no condition",
          "Put the clause without a condition last.");
    }
    SqlSlice condition = reader.accept("AND") ? ChangeParser.expression(reader, "THEN") : null;
    reader.expect("THEN");
    Token verb = reader.peek();
    MergeClause clause = new MergeClause(when.start(), match, condition, action(reader));
    if (match == Match.NOT_MATCHED && (clause.updates() || clause.deletes())) {
      throw reader.error(
          verb,
          "WHEN NOT MATCHED has no target row to update or delete",
          "Use WHEN NOT MATCHED BY SOURCE for target rows without a source row.");
    }
    if (match == Match.NOT_MATCHED_BY_SOURCE && clause.action() instanceof MergeClause.CopyRow) {
      throw reader.error(
          verb,
          "WHEN NOT MATCHED BY SOURCE has no source row to take values from",
          "Specify the values: UPDATE SET column = ….");
    }
    return clause;
  }

  private static Match match(TokenCursor reader) {
    boolean not = reader.accept("NOT");
    reader.expect("MATCHED");
    if (!not) {
      return Match.MATCHED;
    }
    return reader.accept("BY") && reader.expectOneOf("SOURCE", "TARGET").equals("SOURCE")
        ? Match.NOT_MATCHED_BY_SOURCE
        : Match.NOT_MATCHED;
  }

  private static Action action(TokenCursor reader) {
    return switch (reader.expectOneOf("UPDATE", "DELETE", "INSERT", "DO", "ERROR")) {
      case "UPDATE" -> update(reader);
      case "DELETE" -> new MergeClause.Delete();
      case "INSERT" -> insert(reader);
      case "DO" -> {
        reader.expect("NOTHING");
        yield new MergeClause.Skip();
      }
      default -> {
        boolean bare =
            reader.atEnd() || reader.peek().isWord("WHEN") || DataParser.isReturning(reader.peek());
        yield new MergeClause.Fail(bare ? null : ChangeParser.expression(reader, "WHEN"));
      }
    };
  }

  private static Action update(TokenCursor reader) {
    if (!reader.accept("SET")) {
      return new MergeClause.CopyRow(false, DataParser.byName(reader));
    }
    return reader.accept('*')
        ? new MergeClause.CopyRow(false, false)
        : new MergeClause.Update(ChangeParser.assignments(reader));
  }

  private static Action insert(TokenCursor reader) {
    if (reader.accept("DEFAULT", "VALUES")) {
      return new MergeClause.Insert(List.of(), List.of());
    }
    if (!reader.peek().isSymbol('(') && !reader.peek().isWord("VALUES")) {
      boolean byName = DataParser.byName(reader);
      reader.accept('*');
      return new MergeClause.CopyRow(true, byName);
    }
    List<String> columns =
        reader.peek().isSymbol('(') ? reader.nameList("the name of a column") : List.of();
    reader.expect("VALUES");
    return new MergeClause.Insert(columns, ChangeParser.row(reader));
  }
}
