package dev.weir.engine.stream.runner;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.parse.LikePattern;
import dev.weir.engine.stream.source.SourceProgress;
import dev.weir.engine.stream.source.StreamSettings;
import dev.weir.engine.stream.source.TableProgress;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the result of SHOW STREAMS. */
final class StreamListing {

  private StreamListing() {}

  static CommandOutput list(StreamRecords records, Caller caller, @Nullable String like) {
    Predicate<String> selected = like == null ? name -> true : LikePattern.ofName(like);
    CommandOutput result = new CommandOutput();
    for (StreamDefinition stream : records.list()) {
      if (stream.tenant().equals(caller.tenant()) && selected.test(stream.name())) {
        StreamState state = records.loadState(stream);
        add(
            result,
            stream,
            state,
            !state.reading() && stream.hasForeignSlot(records.installationId()));
      }
    }
    return result;
  }

  private static void add(
      CommandOutput result, StreamDefinition stream, StreamState state, boolean foreignSlot) {
    StreamSettings settings = stream.latest().settings();
    SourceProgress progress = state.progress();
    SourceProgress live = state.reading() ? progress : null;
    StreamState.Failure failure = state.problem();
    List<TableProgress> tables = progress == null ? List.of() : progress.tables();
    boolean listed = state.describesTables() && !tables.isEmpty();
    result.add(
        stream.name(),
        settings.kind() + ":" + settings.origin(),
        state.phase().name(),
        state.lagSeconds(Instant.now()),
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
        StreamRecords.write(
            Stream.concat(
                    settings.targets().stream().map(Object::toString),
                    tables.stream().map(TableProgress::target))
                .distinct()
                .toList()),
        listed || live != null ? StreamRecords.write(tables) : null,
        listed ? (long) state.tableCount() : null,
        listed ? (long) state.failedTables() : null,
        foreignSlot ? stream.latest().slot() : null);
  }
}
