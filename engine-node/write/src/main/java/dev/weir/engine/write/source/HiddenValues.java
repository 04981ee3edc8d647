package dev.weir.engine.write.source;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.write.table.SqlFailures;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Removes the values that a caller may not read from the error about a rejected row. The caller
 * need not know them: they can be defaults, or generated. Stateless.
 */
public final class HiddenValues {
  private HiddenValues() {}

  /** The cause of an error in a CHECK condition, whose message may quote any of its inputs. */
  public static final class ConditionFailure extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient List<String> columns;
    private final SQLException failure;

    public ConditionFailure(List<String> columns, SQLException failure) {
      super(failure);
      this.columns = columns;
      this.failure = failure;
    }
  }

  /** Returns a failure without the values of the hidden columns, which are tested by name. */
  public static RuntimeException removeFrom(RuntimeException failure, Predicate<String> hidden) {
    if (failure.getCause() instanceof ConditionFailure condition
        && condition.columns.stream().anyMatch(hidden)) {
      return translate(condition.failure);
    }
    if (failure instanceof WeirException known
        && known.getCause() instanceof DuplicateKey.Found found
        && found.key().columns().stream().anyMatch(hidden)) {
      // Without the cause, a load does not search its files for the hidden values.
      return new WeirException(
          known.code(),
          String.valueOf(known.getMessage())
              .replace(found.key().toString(), found.key().format(hidden)),
          known.hint());
    }
    return failure;
  }

  /** Returns whether a value caused a DuckDB error, whose message may then quote it. */
  public static boolean mayBeQuotedBy(SQLException failure) {
    SqlFailures.Kind kind = SqlFailures.kindOf(failure);
    return kind == SqlFailures.Kind.CONVERSION || kind == SqlFailures.Kind.INPUT;
  }

  /** Translates a DuckDB error as for a query under a policy, without any value. */
  public static WeirException translate(SQLException failure) {
    return DuckErrors.of(failure, (offset, length) -> null, true);
  }
}
