package dev.weir.engine.testing;

import dev.weir.contracts.meta.ConnectionPrivileges;
import dev.weir.contracts.meta.v1.DropRelationsRequest;
import dev.weir.contracts.meta.v1.DropRelationsResponse;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.ListClosedTablesRequest;
import dev.weir.contracts.meta.v1.ListClosedTablesResponse;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.ListTransactionSnapshotsRequest;
import dev.weir.contracts.meta.v1.ListTransactionSnapshotsResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingEmptyRecords;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.view.BaseView;
import org.apache.iceberg.view.ViewMetadata;

/**
 * A meta service backed by Iceberg's in-memory catalog and served over gRPC like the real service.
 */
public final class TestingMetaService extends MetaServiceGrpc.MetaServiceImplBase
    implements AutoCloseable {
  private static final Policy EVERYTHING =
      Policy.newBuilder().addPrivileges(Privilege.SELECT).setHash("everything").build();

  private static final Policy ADMIN = EVERYTHING.toBuilder().addPrivileges(Privilege.ALTER).build();

  private final InMemoryCatalog catalog = new InMemoryCatalog();
  private final Map<String, Policy> policies = new ConcurrentHashMap<>();
  private final AtomicLong resolveCalls = new AtomicLong();
  private final Server server;
  private final ManagedChannel channel;

  public TestingMetaService(String warehouseLocation) throws IOException {
    String name = "meta-" + UUID.randomUUID();
    catalog.initialize(name, Map.of("warehouse", warehouseLocation));
    server =
        InProcessServerBuilder.forName(name)
            .directExecutor()
            .addService(this)
            .addService(new TestingEmptyRecords())
            .build()
            .start();
    channel = InProcessChannelBuilder.forName(name).directExecutor().build();
  }

  public InMemoryCatalog catalog() {
    return catalog;
  }

  public MetaServiceBlockingStub stub() {
    return MetaServiceGrpc.newBlockingStub(channel);
  }

  /**
   * Sets the policy of {@code principal} on {@code namespace.table}. Without a policy, the
   * principal has all privileges.
   */
  public void grant(String principal, String relation, Policy policy) {
    policies.put(principal + '|' + relation, policy);
  }

  /** Returns the number of resolve calls. */
  public long resolveCalls() {
    return resolveCalls.get();
  }

  /** This service has no roles. */
  @Override
  public void getWarehouseSettings(
      GetWarehouseSettingsRequest request, StreamObserver<WarehouseSettings> observer) {
    observer.onNext(WarehouseSettings.getDefaultInstance());
    observer.onCompleted();
  }

  @Override
  public void listClosedTables(
      ListClosedTablesRequest request, StreamObserver<ListClosedTablesResponse> out) {
    out.onNext(ListClosedTablesResponse.getDefaultInstance());
    out.onCompleted();
  }

  /** This service has no transactions. */
  @Override
  public void listTransactionSnapshots(
      ListTransactionSnapshotsRequest request,
      StreamObserver<ListTransactionSnapshotsResponse> out) {
    out.onNext(ListTransactionSnapshotsResponse.getDefaultInstance());
    out.onCompleted();
  }

  @Override
  public void resolve(ResolveRequest request, StreamObserver<ResolveResponse> observer) {
    resolveCalls.incrementAndGet();
    ResolveResponse.Builder response = ResolveResponse.newBuilder().setVersion(1);
    for (TableName name : request.getNamesList()) {
      // Every user has the privileges on every connection.
      response.addRelations(
          ConnectionPrivileges.find(name).isPresent()
              ? Relation.newBuilder()
                  .setName(name)
                  .setKind(RelationKind.VIEW)
                  .setPolicy(
                      Policy.newBuilder().addPrivileges(Privilege.SELECT).setHash("connection"))
                  .build()
              : relation(request.getPrincipal(), name));
    }
    observer.onNext(response.build());
    observer.onCompleted();
  }

  @Override
  public void listRelations(
      ListRelationsRequest request, StreamObserver<ListRelationsResponse> observer) {
    ListRelationsResponse.Builder response = ListRelationsResponse.newBuilder().setVersion(1);
    List<Namespace> namespaces = new ArrayList<>(catalog.listNamespaces());
    catalog.listNamespaces().forEach(outer -> namespaces.addAll(catalog.listNamespaces(outer)));
    for (Namespace namespace : namespaces) {
      for (TableIdentifier table : catalog.listTables(namespace)) {
        add(response, request.getPrincipal(), table);
      }
      for (TableIdentifier view : catalog.listViews(namespace)) {
        add(response, request.getPrincipal(), view);
      }
    }
    observer.onNext(response.build());
    observer.onCompleted();
  }

  /** Drops the relations without retaining them. */
  @Override
  public void dropRelations(
      DropRelationsRequest request, StreamObserver<DropRelationsResponse> observer) {
    for (Relation relation : request.getRelationsList()) {
      TableIdentifier id =
          TableIdentifier.of(
              Namespace.of(relation.getName().getNamespaceList().toArray(String[]::new)),
              relation.getName().getName());
      if (relation.getKind() == RelationKind.VIEW) {
        catalog.dropView(id);
      } else {
        catalog.dropTable(id, true);
      }
    }
    observer.onNext(DropRelationsResponse.getDefaultInstance());
    observer.onCompleted();
  }

  private void add(ListRelationsResponse.Builder response, String principal, TableIdentifier id) {
    Relation relation = relation(principal, name(id));
    if (relation.getKind() != RelationKind.RELATION_KIND_UNSPECIFIED) {
      response.addRelations(relation);
    }
  }

  private Relation relation(String principal, TableName name) {
    if (name.getName().isEmpty()) {
      // A request for the privileges on a namespace.
      return Relation.newBuilder().setName(name).setPolicy(EVERYTHING).build();
    }
    TableIdentifier id =
        TableIdentifier.of(
            Namespace.of(name.getNamespaceList().toArray(String[]::new)), name.getName());
    Policy policy =
        policies.getOrDefault(principal + '|' + id, principal.equals("admin") ? ADMIN : EVERYTHING);
    Relation.Builder relation = Relation.newBuilder().setName(name).setPolicy(policy);
    if (policy.getPrivilegesCount() == 0) {
      return relation.clearPolicy().build();
    }
    if (catalog.tableExists(id)) {
      TableMetadata table = ((BaseTable) catalog.loadTable(id)).operations().current();
      relation
          .setKind(RelationKind.TABLE)
          .setUuid(table.uuid())
          .setMetadataLocation(table.metadataFileLocation());
      if (table.currentSnapshot() != null) {
        relation.setSnapshotId(table.currentSnapshot().snapshotId());
      }
    } else if (catalog.viewExists(id)) {
      ViewMetadata view = ((BaseView) catalog.loadView(id)).operations().current();
      relation
          .setKind(RelationKind.VIEW)
          .setUuid(view.uuid())
          .setMetadataLocation(view.metadataFileLocation());
    }
    return relation.build();
  }

  private static TableName name(TableIdentifier id) {
    return TableName.newBuilder()
        .addAllNamespace(java.util.List.of(id.namespace().levels()))
        .setName(id.name())
        .build();
  }

  @Override
  public void close() throws IOException {
    channel.shutdownNow();
    server.shutdownNow();
    catalog.close();
  }
}
