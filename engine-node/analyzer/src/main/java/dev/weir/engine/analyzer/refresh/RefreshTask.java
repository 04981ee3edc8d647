package dev.weir.engine.analyzer.refresh;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import java.util.Map;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * One refresh of one dynamic table, as the gateway has planned it. The executor fails with
 * COMMIT_CONFLICT if the table or the query's relations are no longer as described. Immutable.
 *
 * @param fingerprint see {@link RefreshQuery#fingerprint}
 * @param sources the snapshot to read of each source, by qualified name
 * @param creation null unless the refresh creates or replaces the table
 * @param expectedState the present value of {@link RefreshState#PROPERTY}; null if it is unset
 * @param baseline null if the present rows cannot be reused
 * @param fullReason why there is no baseline; empty if there is one
 */
public record RefreshTask(
    DynamicTableDefinition definition,
    String fingerprint,
    Map<String, Long> sources,
    @Nullable Creation creation,
    @Nullable String expectedState,
    @Nullable Baseline baseline,
    String fullReason) {
  /**
   * How to create the table.
   *
   * @param replace whether the table exists and the author may replace it
   */
  public record Creation(TableCommand.TableClauses clauses, boolean replace) {}

  /** States that the table's {@code snapshot} has the query's result for the {@code sources}. */
  public record Baseline(long snapshot, Map<String, Long> sources) {}

  /** Returns the name of a definition's table. */
  public static TableIdentifier tableOf(DynamicTableDefinition definition) {
    DynamicTableDefinition.Target target = definition.target();
    return TableIdentifier.of(
        Namespace.of(target.namespace().toArray(String[]::new)), target.name());
  }

  /** Returns the task of a command. */
  public static RefreshTask of(DynamicTableCommand.RunRefresh command) {
    try {
      return JsonMappers.LENIENT.readValue(command.task(), RefreshTask.class);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("invalid refresh task", e);
    }
  }

  /** Returns the command that runs this task. */
  public DynamicTableCommand.RunRefresh toCommand() {
    return new DynamicTableCommand.RunRefresh(JsonMappers.STRICT.valueToTree(this).toString());
  }

  /** Returns the error for a refresh that must be planned again. */
  public static WeirException outdated(String change) {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        change + " during the refresh",
        "Nothing was written. Try again.");
  }
}
