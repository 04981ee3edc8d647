package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.npm.FetchedFile;
import dev.weir.apply.status.ApplyResult;
import dev.weir.apply.status.FailureClassifier;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.LocalFiles;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.table.LoadLocation;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableLoad;
import dev.weir.crds.table.TableLoads;
import dev.weir.crds.table.TableStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads the files in a Table's {@code spec.load} into the empty table, and reports progress in its
 * status. Thread-safe.
 */
public final class InitialTableLoader {
  private final LoadFileFetcher sources;
  private final RestClient api;

  /**
   * Creates a loader.
   *
   * @param sources fetches the files to the local disk
   * @param api client of the warehouse, with an administrator's token
   */
  public InitialTableLoader(LoadFileFetcher sources, RestClient api) {
    this.sources = sources;
    this.api = api;
  }

  /**
   * Loads the pending files in order.
   *
   * @param table the resource; its status is replaced after the last file is loaded
   * @param applied the result of applying the table
   * @param resourceFile the file that defines the resource; null if there is none
   * @param statusListener receives status updates with the progress
   * @return the status after the last file, or after the first failure ({@link Reason#LOAD_FAILED})
   */
  public ApplyResult loadPending(
      Table table,
      ApplyResult applied,
      @Nullable String resourceFile,
      ContentAppliers appliers,
      Consumer<WeirStatus> statusListener) {
    TableStatus status = (TableStatus) applied.status();
    Actor actor = appliers.actorOf(api, table);
    try {
      List<TableLoad> pending = TableLoads.pending(table.getSpec(), status);
      if (pending.isEmpty()) {
        return applied;
      }
      String name = Objects.requireNonNull(status.table());
      for (TableLoad load : pending) {
        statusListener.accept(loadingStatus(status, table, "fetching " + load.source()));
        TableStatus soFar = status;
        List<String> warnings =
            load(
                actor,
                name,
                load,
                resourceFile,
                query -> statusListener.accept(loadingStatus(soFar, table, describe(load, query))));
        status = TableLoads.loaded(status, load, warnings);
      }
      table.setStatus(status);
      return appliers.apply(table, Instant.now());
    } catch (WeirException failure) {
      Conditions conditions = conditions(status, table);
      String message = FailureClassifier.message(failure);
      conditions.setFalse(ConditionType.READY, Reason.LOAD_FAILED, message);
      // The Connection of a source may be applied after the Table.
      boolean retry =
          FailureClassifier.isRetryable(failure.code())
              || failure.code() == ErrorCode.RESOURCE_NOT_FOUND
              || (actor.isTeam()
                  && failure.code() == ErrorCode.PERMISSION_DENIED
                  && isFromConnection(table, status));
      if (!retry) {
        conditions.markPermanent();
      }
      return new ApplyResult(with(status, conditions, message), retry);
    }
  }

  private List<String> load(
      Actor actor,
      String table,
      TableLoad load,
      @Nullable String resourceFile,
      Consumer<JsonNode> progress) {
    TableUpload upload = new TableUpload(actor.api());
    return switch (load.location()) {
      case LoadLocation.BucketObject object -> upload.copy(table, load, object, progress);
      case LoadLocation.External external -> {
        try (FetchedFile file = sources.fetch(external, load.source(), resourceFile)) {
          if (actor.isTeam() && external instanceof LoadLocation.LocalFile) {
            TeamTables.requireConfined(
                load, file.path(), Path.of(Objects.requireNonNull(resourceFile)));
          }
          if (external instanceof LoadLocation.LocalFile
              && LocalFiles.patternOf(file.path().toString()).isPresent()) {
            yield upload.loadAll(table, load, file.path(), progress);
          }
          file.check(load);
          yield upload.load(table, load, file.path(), progress);
        }
      }
    };
  }

  /** A team's role may still be granted the connection, and a retry fetches no file. */
  private static boolean isFromConnection(Table table, TableStatus status) {
    return TableLoads.pending(table.getSpec(), status).stream()
        .limit(1)
        .anyMatch(load -> load.location() instanceof LoadLocation.BucketObject);
  }

  private static String describe(TableLoad load, JsonNode query) {
    JsonNode stats = query.path("stats");
    return String.format(
        Locale.ROOT,
        "loading %s: %,d rows, %.1f s",
        load.source(),
        Math.max(stats.path("rowsRead").asLong(), stats.path("rowsReturned").asLong()),
        stats.path("totalMicros").asLong() / 1e6);
  }

  private static TableStatus loadingStatus(TableStatus status, Table table, String message) {
    Conditions conditions = conditions(status, table);
    conditions.setUnknown(ConditionType.READY, Reason.LOADING, message);
    return with(status, conditions, null);
  }

  private static Conditions conditions(TableStatus status, Table table) {
    return new Conditions(status.conditions(), table.getMetadata().getGeneration(), Instant.now());
  }

  private static TableStatus with(
      TableStatus status, Conditions conditions, @Nullable String lastError) {
    return status.withConditions(conditions.toList(), status.observedGeneration(), lastError);
  }
}
