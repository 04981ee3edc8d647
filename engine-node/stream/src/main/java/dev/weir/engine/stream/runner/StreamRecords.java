package dev.weir.engine.stream.runner;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.StreamRecordKinds;
import dev.weir.contracts.task.Retries;
import dev.weir.engine.stream.meta.ChangeFeed;
import dev.weir.engine.stream.meta.MetaRecords;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;

/** Stores the definitions and states of Streams in meta. Thread-safe. */
final class StreamRecords {
  static final String DEFINITION = StreamRecordKinds.DEFINITION;
  static final String STATE = StreamRecordKinds.STATE;
  private static final RetryPolicy<Object> CONFLICTS = Retries.on(ErrorCode.COMMIT_CONFLICT, 10);

  private static final String TARGETS = "stream-targets";

  /** Keeps a record of the longest names below meta's limit. */
  private static final int TARGETS_PER_RECORD = 100;

  private final MetaRecords records;

  StreamRecords(MetaRecords records) {
    this.records = records;
  }

  String installationId() {
    return records.installationId();
  }

  ChangeFeed changes() {
    return records.changes();
  }

  Set<String> names() {
    return records.list(DEFINITION).stream()
        .map(MetaRecords.Entry::name)
        .collect(Collectors.toSet());
  }

  List<StreamDefinition> list() {
    return records.list(DEFINITION).stream().map(StreamRecords::readDefinition).toList();
  }

  Optional<StreamDefinition> find(String name) {
    return records.find(DEFINITION, name).map(StreamRecords::readDefinition);
  }

  /**
   * Atomically changes a definition. One without any epoch is deleted, together with its state.
   *
   * @param change maps the stored definition to the new one; may be called several times
   * @return whether anything was written
   */
  boolean update(String name, UnaryOperator<Optional<StreamDefinition>> change) {
    return Retries.get(CONFLICTS, () -> updateOnce(name, change));
  }

  private boolean updateOnce(String name, UnaryOperator<Optional<StreamDefinition>> change) {
    Optional<MetaRecords.Entry> entry = records.find(DEFINITION, name);
    Optional<StreamDefinition> before = entry.map(StreamRecords::readDefinition);
    Optional<StreamDefinition> after =
        change.apply(before).filter(next -> next.current() != null || !next.retired().isEmpty());
    if (after.equals(before)) {
      return false;
    }
    long version = entry.map(MetaRecords.Entry::version).orElse(MetaRecords.ABSENT);
    if (after.isPresent()) {
      records.put(DEFINITION, name, write(after.get()), version);
    } else {
      records.delete(STATE, name, MetaRecords.ANY);
      records.delete(DEFINITION, name, version);
    }
    return true;
  }

  /** Returns the state that applies to this revision of the definition. */
  StreamState loadState(StreamDefinition definition) {
    Optional<MetaRecords.Entry> stored = records.find(STATE, definition.name());
    StreamState state =
        StreamState.of(
            definition, stored.map(entry -> read(entry, StreamState.class)).orElse(null));
    // A restored or copied warehouse has the state of the original, whose slot it never reads.
    boolean readsSlot = state.reading() && definition.latest().settings().postgres() != null;
    return readsSlot && definition.hasForeignSlot(installationId()) ? state.starting() : state;
  }

  void putState(String name, StreamState state) {
    records.put(STATE, name, write(state), MetaRecords.ANY);
  }

  void deleteState(String name) {
    records.delete(STATE, name, MetaRecords.ANY);
  }

  /** Returns the tables that an epoch last declared as its replicas. */
  Set<TableIdentifier> loadTargets(String epoch) {
    Set<TableIdentifier> targets = new HashSet<>();
    for (MetaRecords.Entry page : loadTargetPages(epoch)) {
      for (String[] levels : read(page, String[][].class)) {
        targets.add(TableIdentifier.of(levels));
      }
    }
    return targets;
  }

  void putTargets(String epoch, Set<TableIdentifier> targets) {
    List<List<List<String>>> pages =
        targets.stream()
            .sorted(Comparator.comparing(TableIdentifier::toString))
            .map(
                name ->
                    Stream.concat(Stream.of(name.namespace().levels()), Stream.of(name.name()))
                        .toList())
            .gather(Gatherers.windowFixed(TARGETS_PER_RECORD))
            .toList();
    for (int page = 0; page < pages.size(); page++) {
      records.put(TARGETS, epoch + "-" + page, write(pages.get(page)), MetaRecords.ANY);
    }
    for (int page = loadTargetPages(epoch).size() - 1; page >= pages.size(); page--) {
      records.delete(TARGETS, epoch + "-" + page, MetaRecords.ANY);
    }
  }

  Optional<String> findTableResource(String table) {
    return records.findTableResource(table);
  }

  private List<MetaRecords.Entry> loadTargetPages(String epoch) {
    return Stream.iterate(0, page -> page + 1)
        .map(page -> records.find(TARGETS, epoch + "-" + page))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }

  static StreamDefinition readDefinition(MetaRecords.Entry entry) {
    return read(entry, StreamDefinition.class).withMigratedOptions();
  }

  private static <T> T read(MetaRecords.Entry entry, Class<T> type) {
    try {
      return JsonMappers.LENIENT.readValue(entry.json(), type);
    } catch (JsonProcessingException e) {
      throw new WeirException(
          ErrorCode.INTERNAL,
          "the stored stream " + entry.name() + " cannot be read",
          "Upgrade the gateways to the version that created the stream.",
          e);
    }
  }

  static String write(Object value) {
    return InternalJson.write(JsonMappers.LENIENT, value);
  }
}
