package dev.weir.engine.analyzer.command;

import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code WHEN … THEN} clause of a MERGE. Immutable.
 *
 * @param offset position of the clause in the statement
 * @param condition the AND condition; null if absent
 */
public record MergeClause(int offset, Match match, @Nullable SqlSlice condition, Action action) {
  /** The rows that a clause applies to. */
  public enum Match {
    /** Pairs of a target row and a source row. */
    MATCHED,
    /** Source rows without a target row. */
    NOT_MATCHED,
    /** Target rows without a source row. */
    NOT_MATCHED_BY_SOURCE;

    /** Returns the keywords as written after WHEN. */
    public String keywords() {
      return name().replace('_', ' ');
    }
  }

  /** The effect of a clause on a row. */
  public sealed interface Action {}

  /** {@code UPDATE SET a = …}. */
  public record Update(List<Assignment> assignments) implements Action {}

  /**
   * {@code INSERT [(a, b)] VALUES (…)} or {@code INSERT DEFAULT VALUES}.
   *
   * @param columns empty for all columns in table order
   * @param values empty for DEFAULT VALUES
   */
  public record Insert(List<String> columns, List<SqlSlice> values) implements Action {}

  /**
   * An INSERT or UPDATE without values, which takes all columns of the source row.
   *
   * @param byName whether columns are matched by name rather than by position
   */
  public record CopyRow(boolean insert, boolean byName) implements Action {}

  /** {@code DELETE}. */
  public record Delete() implements Action {}

  /** {@code DO NOTHING}. */
  public record Skip() implements Action {}

  /**
   * {@code ERROR [message]}, which fails the statement.
   *
   * @param message null if absent
   */
  public record Fail(@Nullable SqlSlice message) implements Action {}

  /** Returns whether the clause adds a row. */
  public boolean inserts() {
    return action instanceof Insert || (action instanceof CopyRow copy && copy.insert());
  }

  /** Returns whether the clause replaces the target row. */
  public boolean updates() {
    return action instanceof Update || (action instanceof CopyRow copy && !copy.insert());
  }

  /** Returns whether the clause removes the target row. */
  public boolean deletes() {
    return action instanceof Delete;
  }
}
