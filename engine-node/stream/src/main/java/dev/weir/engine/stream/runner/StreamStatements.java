package dev.weir.engine.stream.runner;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.engine.command.StreamCommands;
import dev.weir.engine.stream.bucket.BucketCopy;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.stream.runner.StreamDefinition.Epoch;
import dev.weir.engine.stream.source.StreamSettings;
import dev.weir.engine.write.table.TableAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Runs CREATE STREAM, ALTER STREAM, DROP STREAM and SHOW STREAMS. The statements only change the
 * definition; a {@link StreamRunner} acts on it. Thread-safe.
 */
public final class StreamStatements implements StreamCommands {
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,62}");
  private static final int STREAMS_MAX = 200;

  /** How long DROP STREAM waits for the runner to release the source. */
  private static final Duration DROP_WAIT = Duration.ofSeconds(15);

  private static final Duration DROP_POLL = Duration.ofMillis(100);

  private final StreamRecords records;
  private final Runnable changed;

  /**
   * @param changed called after a definition was written
   */
  public StreamStatements(MetaRecords records, Runnable changed) {
    this.records = new StreamRecords(records);
    this.changed = changed;
  }

  @Override
  public void check(StreamCommand command, Caller caller) {
    TableAccess.requireAdmin(caller, command.kind());
    if (command instanceof StreamCommand.CreateStream create) {
      StreamSettings settings = parse(create);
      var unused = replace(records.find(create.name()), create, settings, caller, "");
    }
  }

  @Override
  public CommandOutput run(StreamCommand command, Caller caller, Progress progress)
      throws InterruptedException {
    TableAccess.requireAdmin(caller, command.kind());
    return switch (command) {
      case StreamCommand.CreateStream create -> create(create, caller, progress);
      case StreamCommand.DropStream drop -> drop(drop, caller, progress);
      case StreamCommand.AdoptSlot adopt -> adoptSlot(adopt.name(), caller);
      case StreamCommand.ShowStreams show -> StreamListing.list(records, caller, show.like());
    };
  }

  private static StreamSettings parse(StreamCommand.CreateStream create) {
    if (!NAME.matcher(create.name()).matches()) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "invalid stream name " + create.name(),
          "Use at most 63 lowercase letters, digits, underscores and hyphens.");
    }
    StreamSettings settings = StreamSettings.parse(create.settings());
    if (settings.bucket() != null) {
      BucketCopy.check(settings.bucket());
    }
    return settings;
  }

  private CommandOutput create(
      StreamCommand.CreateStream create, Caller caller, Progress progress) {
    StreamSettings settings = parse(create);
    String installation = records.installationId();
    Optional<StreamDefinition> before = records.find(create.name());
    if (!records.update(
        create.name(),
        stored -> Optional.of(replace(stored, create, settings, caller, installation)))) {
      progress.unchanged();
      return CommandOutput.status("stream " + create.name() + " is unchanged");
    }
    changed.run();
    return CommandOutput.status(
        "stream " + create.name() + (before.isPresent() ? " replaced" : " created"));
  }

  private StreamDefinition replace(
      Optional<StreamDefinition> stored,
      StreamCommand.CreateStream create,
      StreamSettings settings,
      Caller caller,
      String installation) {
    if (stored.isEmpty() && records.names().size() >= STREAMS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a warehouse can have at most " + STREAMS_MAX + " streams",
          "Drop unused streams, or replicate several PostgreSQL tables with one stream.");
    }
    StreamDefinition before = stored.orElse(StreamDefinition.absent(create.name(), caller));
    boolean foreign = !before.tenant().equals(caller.tenant());
    if (foreign || (before.current() != null && !create.orReplace())) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "stream " + create.name() + " already exists",
          foreign ? "Choose another name." : "Use CREATE OR REPLACE STREAM.");
    }
    return before.replace(settings, caller, installation);
  }

  private CommandOutput adoptSlot(String name, Caller caller) {
    if (records.find(name).filter(stream -> stream.tenant().equals(caller.tenant())).isEmpty()) {
      throw notFound(name);
    }
    String installation = records.installationId();
    if (!records.update(
        name, stored -> stored.map(stream -> stream.adoptSlot(caller, installation)))) {
      return CommandOutput.status("stream " + name + " has no slot of another warehouse");
    }
    changed.run();
    return CommandOutput.status("stream " + name + " adopted its slot");
  }

  private static WeirException notFound(String name) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "there is no stream " + name,
        "Run SHOW STREAMS to list the streams.");
  }

  private CommandOutput drop(StreamCommand.DropStream drop, Caller caller, Progress progress)
      throws InterruptedException {
    String name = drop.name();
    Optional<StreamDefinition> found =
        records.find(name).filter(stream -> stream.tenant().equals(caller.tenant()));
    if (found.isEmpty()) {
      if (drop.ifExists()) {
        progress.unchanged();
        return CommandOutput.status("stream " + name + " does not exist");
      }
      throw notFound(name);
    }
    String installation = records.installationId();
    List<Epoch> epochs = found.get().drop(caller).retired();
    epochs.stream()
        .filter(epoch -> !epoch.installation().equals(installation))
        .forEach(
            epoch ->
                warnOfSlot(
                    epoch, "the warehouse was copied, moved or restored from a backup", progress));
    if (!records.update(name, stored -> stored.map(stream -> stream.drop(caller)))
        && !drop.force()) {
      progress.unchanged();
    }
    changed.run();
    Optional<StreamDefinition> remaining = awaitRelease(name);
    if (remaining.isPresent() && drop.force()) {
      remaining.get().retired().forEach(epoch -> warnOfSlot(epoch, "of FORCE", progress));
      records.update(name, stored -> stored.filter(stream -> stream.current() != null));
    } else if (remaining.isPresent()) {
      progress.warn(
          WarningCode.INCOMPLETE.of(
              "The stream has not released its source yet, and keeps trying. Run SHOW STREAMS for the"
                  + " cause, or give up with DROP STREAM … FORCE."));
      return CommandOutput.status("stream " + name + " is being dropped");
    }
    return CommandOutput.status("stream " + name + " dropped");
  }

  private static void warnOfSlot(Epoch epoch, String cause, Progress progress) {
    if (epoch.connection() != null) {
      progress.warn(
          WarningCode.INCOMPLETE.of(
              "The replication slot %s was not dropped, because %s. Unless another warehouse reads it,"
                      .formatted(epoch.slot(), cause)
                  + " drop it in PostgreSQL, where it retains WAL."));
    }
  }

  /** Returns the definition if it is still being dropped after a failed attempt or a timeout. */
  private Optional<StreamDefinition> awaitRelease(String name) throws InterruptedException {
    long deadline = System.nanoTime() + DROP_WAIT.toNanos();
    while (true) {
      Optional<StreamDefinition> found = records.find(name).filter(each -> each.current() == null);
      if (found.isEmpty()
          || records.loadState(found.get()).failure() != null
          || System.nanoTime() - deadline > 0) {
        return found;
      }
      Thread.sleep(DROP_POLL);
    }
  }
}
