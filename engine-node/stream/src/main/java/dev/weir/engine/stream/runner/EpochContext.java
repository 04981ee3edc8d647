package dev.weir.engine.stream.runner;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.stream.runner.StreamDefinition.Epoch;
import dev.weir.engine.stream.source.OwnerSql;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.engine.stream.source.SourceProgress;
import dev.weir.engine.stream.source.SourceTransaction;
import dev.weir.engine.stream.source.StreamSettings;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.segment.SegmentRef;
import dev.weir.engine.write.segment.SegmentStore;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.ReplicaGuard;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.StreamOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link SourceContext} of one epoch of a Stream. Thread-safe. */
final class EpochContext implements SourceContext {
  private static final Logger LOG = LoggerFactory.getLogger(EpochContext.class);

  private final StreamDefinition definition;
  private final Epoch epoch;
  private final StreamRecords records;
  private final StreamRunner.Dependencies dependencies;
  private final StreamTracker tracker;
  private final SegmentStore segments;
  private final OwnerSql sql;
  private final Replicas replicas;

  EpochContext(
      StreamDefinition definition,
      Epoch epoch,
      StreamRecords records,
      StreamRunner.Dependencies dependencies,
      StreamTracker tracker) {
    this.definition = definition;
    this.epoch = epoch;
    this.records = records;
    this.dependencies = dependencies;
    this.tracker = tracker;
    this.replicas =
        new Replicas(
            definition.name(), epoch, records, this::findTable, dependencies.applier(), tracker);
    this.segments = new SegmentStore(dependencies.store());
    this.sql =
        new OwnerSql(
            dependencies.gateway(), dependencies.sessions(), this::loadOwner, definition.name());
  }

  /**
   * Loads the user who last changed the Stream. A Stream reads secrets, external databases and the
   * object store, so it runs only while that user is an administrator.
   */
  Caller loadOwner() {
    return dependencies
        .users()
        .findForJob(definition.tenant(), definition.owner())
        .filter(Caller::admin)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.PERMISSION_DENIED,
                    "the stream runs as "
                        + Ids.name(definition.owner())
                        + ", who is no longer an administrator",
                    "As an administrator, repeat the CREATE OR REPLACE STREAM or DROP STREAM."));
  }

  OwnerSql sql() {
    return sql;
  }

  @Override
  public String name() {
    return definition.name();
  }

  @Override
  public String id() {
    return epoch.id();
  }

  @Override
  public StreamSettings settings() {
    return epoch.settings();
  }

  @Override
  public ConnectionSettings connection() {
    String name = Objects.requireNonNull(settings().postgres()).connection();
    boolean retired = definition.retired().contains(epoch);
    return new ConnectionStore(store())
        .find(name)
        .or(() -> retired ? Optional.ofNullable(epoch.connection()) : Optional.empty())
        .orElseThrow(() -> ConnectionStore.notFound(name));
  }

  @Override
  public ExternalDatabases databases() {
    return dependencies.databases();
  }

  @Override
  public Optional<String> secret(String name, String key) {
    SecretFolder secrets = new SecretFolder(dependencies.secrets());
    List<String> allowed =
        secrets.list(name, "host").stream().flatMap(String::lines).map(String::strip).toList();
    for (String host : Objects.requireNonNull(settings().kafka()).hostsOf(name)) {
      if (!allowed.isEmpty() && allowed.stream().noneMatch(host::equalsIgnoreCase)) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            "the secret " + name + " is not for the host " + host,
            "Add the host to the key 'host' of the secret. In a cluster, a changed address reaches"
                + " the gateways within two minutes.");
      }
    }
    return secrets.find(name, key);
  }

  @Override
  public String requireSecret(String name, String key) {
    return secret(name, key)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAVAILABLE,
                    "the secret " + name + " has no " + key + " on this gateway",
                    "In standalone mode, write the value to the file secrets/%s/%s in the data"
                            .formatted(name, key)
                        + " directory. In a cluster, it is read from the Secret within two"
                        + " minutes."));
  }

  @Override
  public Optional<Table> findTable(TableIdentifier name) {
    Caller owner = loadOwner();
    return IcebergCatalogCalls.call(
        "load the table " + name,
        () -> {
          try {
            return Optional.of(dependencies.catalogs().tables(owner).loadTable(name));
          } catch (NoSuchTableException | NoSuchNamespaceException missing) {
            return Optional.empty();
          }
        });
  }

  @Override
  public Table loadTable(TableIdentifier name) {
    return findTable(name)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.TABLE_NOT_FOUND,
                    "the table " + name + " does not exist",
                    "Create the table, or correct its name in the stream. Names are"
                        + " case-sensitive."));
  }

  @Override
  public Optional<String> findTableResource(TableIdentifier name) {
    return records.findTableResource(name.toString());
  }

  @Override
  public void execute(String statement) throws InterruptedException {
    sql.run(statement);
  }

  @Override
  public Map<String, String> offsets(Table table) {
    String prefix = epoch.offsetPrefix();
    Map<String, String> offsets = new TreeMap<>();
    table.properties().entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(prefix))
        .forEach(entry -> offsets.put(entry.getKey().substring(prefix.length()), entry.getValue()));
    return offsets;
  }

  @Override
  public ObjectStore store() {
    return dependencies.store();
  }

  @Override
  public SegmentStore segments() {
    return segments;
  }

  @Override
  public AppliedChanges commit(
      TableIdentifier name,
      Table table,
      List<SegmentRef> refs,
      long rows,
      Map<String, String> expected,
      Map<String, String> updates)
      throws InterruptedException {
    try {
      loadOwner();
      AppliedChanges applied =
          dependencies.applier().apply(changeSet(name, table, refs, expected, updates));
      count(name, rows, applied);
      return applied;
    } finally {
      delete(refs);
    }
  }

  @Override
  public SourceTransaction begin() {
    return new EpochTransaction(this, dependencies);
  }

  ChangeSet changeSet(
      TableIdentifier name,
      Table table,
      List<SegmentRef> refs,
      Map<String, String> expected,
      Map<String, String> updates) {
    if (settings().postgres() == null) {
      ReplicaGuard.check(table.properties());
    }
    Map<String, Optional<String>> required =
        new HashMap<>(expected.isEmpty() ? Map.of() : replicas.requiredMarks(name));
    Map<String, Optional<String>> changed = new HashMap<>(replicas.marks());
    updates.forEach(
        (key, value) -> {
          required.put(epoch.offsetPrefix() + key, Optional.empty());
          changed.put(epoch.offsetPrefix() + key, Optional.of(value).filter(v -> !v.isEmpty()));
        });
    expected.forEach((key, value) -> required.put(epoch.offsetPrefix() + key, Optional.of(value)));
    String cluster =
        Optional.ofNullable(settings().cluster())
            .or(() -> StreamOptions.cluster(table.properties()))
            .orElse(null);
    return new ChangeSet(name, table.uuid(), cluster, refs, required, changed)
        .withStrict(settings().commitsStrictly());
  }

  void count(TableIdentifier table, long rows, AppliedChanges applied) {
    String rejection = null;
    if (!applied.rejections().isEmpty()) {
      AppliedChanges.Rejection last = applied.rejections().getLast();
      rejection = table + ", " + last.position() + ": " + last.reason();
    }
    tracker.committed(rows - applied.rejectedRows(), applied.rejectedRows(), rejection);
  }

  void delete(List<SegmentRef> refs) {
    if (refs.isEmpty()) {
      return;
    }
    boolean interrupted = Thread.interrupted();
    try {
      segments.delete(refs.stream().map(SegmentRef::location).distinct().toList());
    } catch (WeirException failure) {
      LOG.warn("cannot delete segments: stream={} code={}", name(), failure.code());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  Replicas replicas() {
    return replicas;
  }

  @Override
  public void declareReplicas(Map<TableIdentifier, String> sources) throws InterruptedException {
    replicas.declare(sources);
  }

  @Override
  public void report(SourceProgress progress) {
    tracker.report(progress);
  }
}
