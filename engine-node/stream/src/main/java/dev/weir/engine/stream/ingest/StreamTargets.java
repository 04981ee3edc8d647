package dev.weir.engine.stream.ingest;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.ClusterAccess;
import dev.weir.contracts.meta.WritePolicies;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.resolve.DistinctColumns;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.log.StreamLog;
import dev.weir.engine.write.segment.Operation;
import dev.weir.engine.write.segment.Segment;
import dev.weir.engine.write.segment.SegmentSchema;
import dev.weir.engine.write.table.DynamicTableGuard;
import dev.weir.engine.write.table.ReplicaGuard;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.types.ColumnTypes;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;

/**
 * Resolves the table of a batch and the caller's privileges on it. Both are requested from meta for
 * every batch, so a revoked grant or a new column applies to the next batch. Only values that are
 * derived from immutable inputs are cached. Thread-safe.
 */
final class StreamTargets {
  private static final int CACHED_MAX = 200;
  private static final Duration CACHED_TIME = Duration.ofMinutes(1);
  private static final List<Privilege> UPSERT = List.of(Privilege.INSERT, Privilege.UPDATE);

  /**
   * A table that the caller may send at least one kind of change to.
   *
   * @param cluster the ComputeCluster that commits the rows; empty for the default cluster
   */
  record Target(
      Caller caller,
      Relation relation,
      StreamLog.Target log,
      SegmentSchema schema,
      ColumnTypes types,
      String cluster) {}

  private record Layout(String location, SegmentSchema schema, ColumnTypes types, String cluster) {}

  private record FilterKey(TableIdentifier table, Policy policy) {}

  private final TableAccess access;
  private final ClusterAccess clusters;
  private final FileIO io;
  private final SessionOpener sessions;

  /** By the location of the table's metadata file. */
  private final Cache<String, Layout> layouts =
      Caffeine.newBuilder().maximumSize(CACHED_MAX).expireAfterAccess(CACHED_TIME).build();

  private final Cache<FilterKey, String> filters =
      Caffeine.newBuilder().maximumSize(CACHED_MAX).expireAfterAccess(CACHED_TIME).build();

  StreamTargets(TableAccess access, ClusterAccess clusters, FileIO io, SessionOpener sessions) {
    this.access = access;
    this.clusters = clusters;
    this.io = io;
    this.sessions = sessions;
  }

  /**
   * Resolves {@code namespace.table}.
   *
   * @throws WeirException TABLE_NOT_FOUND, PERMISSION_DENIED, PRIMARY_KEY_MISSING,
   *     STATEMENT_NOT_SUPPORTED
   */
  Target resolve(Caller caller, String table) {
    Instant now = Instant.now();
    QueryRequest request = QueryRequest.of(caller, "", Origin.of(Origin.Kind.REST));
    Relation relation = access.relation(parse(table), new QueryContext("", request, now, now));
    TableIdentifier name = TableAccess.identifier(relation);
    if (relation.getKind() != RelationKind.TABLE) {
      TableAccess.refuseIfPossiblyExternal(relation);
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          name + " is a view",
          "Send the rows to the table that the view reads.");
    }
    authorize(caller, relation);
    Layout layout = layouts.get(relation.getMetadataLocation(), location -> load(name, location));
    return new Target(
        caller,
        relation,
        new StreamLog.Target(name, relation.getUuid(), layout.location()),
        layout.schema(),
        layout.types(),
        layout.cluster());
  }

  /**
   * Returns the segment with the row filter of the privileges that its changes need.
   *
   * @throws WeirException PERMISSION_DENIED unless the caller may make all of the changes
   */
  Segment authorize(Target target, Segment segment) {
    Set<Privilege> needed = EnumSet.noneOf(Privilege.class);
    if (segment.contains(Operation.UPSERT)) {
      needed.addAll(UPSERT);
    }
    if (segment.contains(Operation.UPDATE)) {
      needed.add(Privilege.UPDATE);
    }
    if (segment.contains(Operation.DELETE)) {
      needed.add(Privilege.DELETE);
    }
    needed.forEach(each -> TableAccess.requirePrivilege(target.relation(), each, target.caller()));
    Policy policy = WritePolicies.common(target.relation(), needed);
    if (policy.getRowFiltersCount() == 0) {
      return segment.withRowFilter("");
    }
    TableIdentifier name = target.log().name();
    String rowFilter =
        filters.get(new FilterKey(name, policy), key -> sessions.rowFilter(name, policy));
    sessions.requireApplicable(name, policy, target.schema().schema(), target.types());
    return segment.withRowFilter(rowFilter);
  }

  /**
   * Checks that the sender may use the table's cluster. The commit cannot check it, because it
   * combines the rows of all senders and runs as Weir.
   */
  void authorizeCluster(Target target) {
    try {
      clusters.require(target.caller(), target.cluster());
    } catch (WeirException e) {
      if (e.code() != ErrorCode.PERMISSION_DENIED) {
        throw e;
      }
      throw new WeirException(
          e.code(),
          e.getMessage(),
          e.hint() + " The table's stream_cluster selects the cluster.",
          e);
    }
  }

  private static TableIdentifier parse(String table) {
    String[] parts = table.split("\\.", -1);
    if (Arrays.stream(parts).anyMatch(part -> part.isEmpty() || part.indexOf('\0') >= 0)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "'" + table + "' is not a table name", "Specify NAMESPACE.TABLE.");
    }
    return TableIdentifier.of(parts);
  }

  private static void authorize(Caller caller, Relation relation) {
    List<Privilege> granted = relation.getPolicy().getPrivilegesList();
    if (!granted.contains(Privilege.DELETE) && !granted.contains(Privilege.UPDATE)) {
      UPSERT.forEach(privilege -> TableAccess.requirePrivilege(relation, privilege, caller));
    }
    if (relation.getPolicy().getColumnMasksCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "a column mask hides values of "
              + TableAccess.identifier(relation)
              + " from you, so you cannot stream changes to it",
          "Use a role without column masks on the table, or write with INSERT and UPDATE.");
    }
  }

  private Layout load(TableIdentifier name, String metadataLocation) {
    TableMetadata table;
    try {
      table = MetadataFiles.read(io, metadataLocation);
    } catch (RuntimeException failure) {
      throw StorageFailures.ofUnreadable("the metadata file of " + name, failure);
    }
    ReplicaGuard.check(table.properties());
    if (DynamicTableGuard.isDynamic(table.properties())) {
      throw DynamicTableGuard.refused();
    }
    DistinctColumns.require(name.toString(), table.schema());
    SegmentSchema schema = SegmentSchema.of(table.schema(), table.properties());
    if (!schema.hasKey()) {
      throw new WeirException(
          ErrorCode.PRIMARY_KEY_MISSING,
          "cannot stream rows into " + name + ": it has no primary key",
          "Send the rows to a table with a PRIMARY KEY, or load them with INSERT or COPY.");
    }
    return new Layout(
        table.location(),
        schema,
        ColumnTypes.of(table.schema(), table.properties()),
        StreamOptions.cluster(table.properties()).orElse(""));
  }
}
