package dev.weir.engine.stream.runner;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Ids;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.parse.LikePattern;
import dev.weir.engine.command.CommandResults;
import dev.weir.engine.stream.source.SourceProgress;
import dev.weir.engine.stream.source.StreamSettings;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds the result of SHOW STREAMS. */
final class StreamListing {
  private static final String[] COLUMNS = {
    "name", "VARCHAR",
    "source", "VARCHAR",
    "phase", "VARCHAR",
    "lag_seconds", "BIGINT",
    "lag_records", "BIGINT",
    "lag_bytes", "BIGINT",
    "applied_rows", "BIGINT",
    "rejected_rows", "BIGINT",
    "last_commit_time", "VARCHAR",
    "last_rejection", "VARCHAR",
    "error_code", "VARCHAR",
    "error", "VARCHAR",
    "hint", "VARCHAR",
    "warnings", "VARCHAR",
    "offsets", "VARCHAR",
    "id", "VARCHAR",
    "owner", "VARCHAR",
    "settings", "VARCHAR",
    "tables", "VARCHAR"
  };

  private StreamListing() {}

  static CommandResult list(StreamRecords records, Caller caller, @Nullable String like) {
    Predicate<String> selected = like == null ? name -> true : LikePattern.ofName(like);
    CommandResults.Table result = CommandResults.table(COLUMNS);
    for (StreamDefinition stream : records.list()) {
      if (stream.tenant().equals(caller.tenant()) && selected.test(stream.name())) {
        add(result, stream, records.loadState(stream));
      }
    }
    return result.result();
  }

  private static void add(CommandResults.Table result, StreamDefinition stream, StreamState state) {
    StreamSettings settings = stream.latest().settings();
    SourceProgress progress = state.progress();
    SourceProgress live = state.reading() ? progress : null;
    StreamState.Failure failure = state.failure();
    result.add(
        stream.name(),
        settings.kind() + ":" + settings.origin(),
        state.phase().name(),
        live == null ? null : live.lagSeconds(),
        live == null ? null : live.lagRecords(),
        live == null ? null : live.lagBytes(),
        state.totals().appliedRows(),
        state.totals().rejectedRows(),
        state.totals().lastCommitTime(),
        state.totals().lastRejection(),
        failure == null ? null : failure.code(),
        failure == null ? null : failure.message(),
        failure == null ? null : failure.hint(),
        progress == null || progress.warnings().isEmpty()
            ? null
            : String.join("\n", progress.warnings()),
        progress == null ? null : StreamRecords.write(new TreeMap<>(progress.offsets())),
        state.id(),
        Ids.name(stream.owner()),
        StreamRecords.write(settings),
        StreamRecords.write(settings.targets().stream().map(Object::toString).toList()));
  }
}
