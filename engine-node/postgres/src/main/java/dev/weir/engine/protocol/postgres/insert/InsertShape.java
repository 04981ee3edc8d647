package dev.weir.engine.protocol.postgres.insert;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * An INSERT … VALUES that reads no table, split into its values and the text around them.
 * Executions with equal {@link #template templates} can run as one statement. Immutable.
 */
public final class InsertShape {

  /** The action for a row whose key exists. */
  public enum OnConflict {
    FAIL,
    SKIP,
    UPDATE,
    REPLACE
  }

  /**
   * The text of a statement without its values.
   *
   * @param head the text before VALUES
   * @param tail the text after the rows, split at the assigned values that vary
   */
  public record Template(String head, List<String> tail) {}

  /** The functions whose values depend on the order and the number of their calls. */
  private static final List<String> SEQUENCE_FUNCTIONS =
      List.of("nextval", "currval", "lastval", "setval");

  private final Template template;
  private final OnConflict onConflict;
  private final List<List<InsertValue>> rows;
  private final List<InsertValue> assigned = new ArrayList<>();

  /** The indexes of the assignments in {@link #assigned}. */
  private final BitSet varying = new BitSet();

  /** The indexes of the assignments {@code a = excluded.a}. */
  private final BitSet copies = new BitSet();

  private InsertShape(String sql, DataCommand.Insert insert, List<List<InsertValue>> rows) {
    DataCommand.Conflict conflict = insert.conflict();
    List<DataCommand.Assignment> assignments =
        conflict == null ? List.of() : conflict.assignments();
    List<String> tail = new ArrayList<>();
    int copied = insert.query().offset() + insert.query().text().length();
    for (int i = 0; i < assignments.size(); i++) {
      SqlSlice slice = assignments.get(i).value();
      TokenSpan tokens = slice.tokens();
      InsertValue value = new InsertValue(tokens);
      if (value.isSimple() || !slice.parameters().isEmpty()) {
        tail.add(sql.substring(copied, slice.offset()));
        copied = slice.offset() + slice.text().length();
        assigned.add(value);
        varying.set(i);
      }
      copies.set(
          i,
          tokens.size() == 3
              && tokens.is(0, "excluded", ".")
              && tokens.get(2).isNamed(assignments.get(i).column()));
    }
    tail.add(sql.substring(copied));
    this.template = new Template(sql.substring(0, insert.query().offset()).stripLeading(), tail);
    this.rows = rows;
    if (conflict == null) {
      this.onConflict = insert.orReplace() ? OnConflict.REPLACE : OnConflict.FAIL;
    } else {
      this.onConflict = assignments.isEmpty() ? OnConflict.SKIP : OnConflict.UPDATE;
    }
  }

  /** Returns the shape of a statement; empty if its executions cannot be merged. */
  public static Optional<InsertShape> find(String sql) {
    try {
      return CommandParser.parse(sql).orElse(null) instanceof DataCommand.Insert insert
              && isIndependent(insert)
          ? rowsOf(insert.query().tokens()).map(rows -> new InsertShape(sql, insert, rows))
          : Optional.empty();
    } catch (WeirException invalid) {
      // The gateway reports it.
      return Optional.empty();
    }
  }

  /**
   * Returns whether an execution depends on earlier ones only through its keys. With DO UPDATE …
   * WHERE, the total of a merged statement would not reveal the count of each execution.
   */
  private static boolean isIndependent(DataCommand.Insert insert) {
    DataCommand.Conflict conflict = insert.conflict();
    List<SqlSlice> slices = new ArrayList<>(List.of(insert.query()));
    if (conflict != null) {
      conflict.assignments().forEach(assignment -> slices.add(assignment.value()));
    }
    return insert.with() == null
        && insert.mapping() == DataCommand.Mapping.BY_POSITION
        && (conflict == null || conflict.where() == null)
        && slices.stream().noneMatch(SqlSlice::mayReadTables)
        && slices.stream()
            .flatMap(slice -> slice.tokens().stream())
            .noneMatch(token -> SEQUENCE_FUNCTIONS.stream().anyMatch(token::isNamed))
        && slices.stream()
            .flatMap(slice -> slice.tokens().stream())
            .allMatch(token -> token.kind() != Token.Kind.PARAMETER || isNumbered(token));
  }

  private static boolean isNumbered(Token parameter) {
    return parameter.text().startsWith("$") && parameter.length() > 1;
  }

  private static Optional<List<List<InsertValue>>> rowsOf(TokenSpan query) {
    if (!query.is(0, "VALUES", "(")) {
      return Optional.empty();
    }
    List<List<InsertValue>> rows = new ArrayList<>();
    for (TokenSpan row : query.from(1).splitAtCommas()) {
      if (!row.is(0, "(") || row.closing(0) != row.size() - 1) {
        return Optional.empty();
      }
      List<TokenSpan> values = row.inside(0).splitAtCommas();
      if (values.isEmpty() || values.stream().anyMatch(TokenSpan::isEmpty)) {
        return Optional.empty();
      }
      rows.add(values.stream().map(InsertValue::new).toList());
    }
    return Optional.of(rows);
  }

  public Template template() {
    return template;
  }

  public OnConflict onConflict() {
    return onConflict;
  }

  public int rowCount() {
    return rows.size();
  }

  /** Returns the number of expressions, on which the size of this object depends. */
  public int valueCount() {
    return rows.stream().mapToInt(List::size).sum() + assigned.size();
  }

  /** Returns the indexes of the parameters whose type follows from a column or a cast alone. */
  public BitSet simpleParameters() {
    BitSet simple = new BitSet();
    rows.stream()
        .flatMap(List::stream)
        .mapToInt(InsertValue::simpleParameter)
        .filter(index -> index >= 0)
        .forEach(simple::set);
    return simple;
  }

  List<List<InsertValue>> rows() {
    return rows;
  }

  /** Returns the assigned values that vary between executions. */
  List<InsertValue> assigned() {
    return assigned;
  }

  boolean varies(int assignment) {
    return varying.get(assignment);
  }

  /** Returns whether an assignment sets a column to its value in the new row. */
  boolean copies(int assignment) {
    return copies.get(assignment);
  }
}
