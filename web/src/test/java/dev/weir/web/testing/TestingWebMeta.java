package dev.weir.web.testing;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.DeleteRoleRequest;
import dev.weir.contracts.meta.v1.DeleteRoleResponse;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.ListClosedTablesRequest;
import dev.weir.contracts.meta.v1.ListClosedTablesResponse;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsResponse;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.ListRolesResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceImplBase;
import dev.weir.contracts.meta.v1.Namespace;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingEmptyRecords;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Table;

/** An in-memory meta service behind a real in-process gRPC channel. */
public final class TestingWebMeta extends MetaServiceImplBase implements AutoCloseable {
  private final Map<String, Map<String, VisibleTable>> visible = new ConcurrentHashMap<>();
  private final Map<String, Role> roles = new TreeMap<>();
  private final Server server;
  private final ManagedChannel channel;

  /**
   * A table that is visible to a principal. It holds the live table because the metadata location
   * changes with each commit.
   */
  private record VisibleTable(String name, Table table, Policy policy) {
    Relation relation() {
      return Relation.newBuilder()
          .setName(TableName.newBuilder().addNamespace("default").setName(name))
          .setKind(RelationKind.TABLE)
          .setUuid(table.uuid().toString())
          .setMetadataLocation(
              ((HasTableOperations) table).operations().refresh().metadataFileLocation())
          .setPolicy(policy)
          .build();
    }
  }

  public TestingWebMeta() {
    String name = InProcessServerBuilder.generateName();
    try {
      server =
          InProcessServerBuilder.forName(name)
              .directExecutor()
              .addService(this)
              .addService(new TestingEmptyRecords())
              .build();
      server.start();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
    channel = InProcessChannelBuilder.forName(name).directExecutor().build();
  }

  public MetaServiceBlockingStub stub() {
    return MetaServiceGrpc.newBlockingStub(channel);
  }

  /** Makes the table visible to {@code principal} under the given policy. */
  public void show(String principal, String name, Table table, Policy.Builder policy) {
    Policy seen = policy.addPrivileges(Privilege.SELECT).setHash("h").build();
    visible
        .computeIfAbsent(principal, unused -> new TreeMap<>())
        .put(name, new VisibleTable(name, table, seen));
  }

  @Override
  public void listRelations(
      ListRelationsRequest request, StreamObserver<ListRelationsResponse> observer) {
    observer.onNext(
        ListRelationsResponse.newBuilder()
            .addAllRelations(
                visible.getOrDefault(request.getPrincipal(), Map.of()).values().stream()
                    .map(VisibleTable::relation)
                    .toList())
            .addNamespaces(Namespace.newBuilder().addLevels("default"))
            .setVersion(3)
            .build());
    observer.onCompleted();
  }

  /**
   * Lists the administrator ada and the user eve. If the request names a role's guest principal,
   * lists that principal too.
   */
  @Override
  public void listPrincipals(
      ListPrincipalsRequest request, StreamObserver<ListPrincipalsResponse> observer) {
    ListPrincipalsResponse.Builder response = ListPrincipalsResponse.newBuilder();
    if (request.getName().startsWith(Caller.ROLE_PREFIX)) {
      String role = request.getName().substring(Caller.ROLE_PREFIX.length());
      response.addPrincipals(principal(request.getName()).addRoles(role).putRoleRevisions(role, 0));
    }
    observer.onNext(
        response
            .addPrincipals(principal("ada").setAdmin(true))
            .addPrincipals(principal("eve"))
            .build());
    observer.onCompleted();
  }

  private static Principal.Builder principal(String name) {
    return Principal.newBuilder().setTenant("default").setName(name).setId(name);
  }

  @Override
  public void putRole(Role role, StreamObserver<Role> observer) {
    if (role.getMembersList().contains("nobody")) {
      observer.onError(
          MetaErrors.toStatus(
              new WeirException(
                  ErrorCode.BAD_REQUEST, "There is no principal 'nobody'.", "Create it first.")));
      return;
    }
    roles.put(role.getName(), role.toBuilder().setId(role.getName()).build());
    observer.onNext(role);
    observer.onCompleted();
  }

  @Override
  public void deleteRole(DeleteRoleRequest request, StreamObserver<DeleteRoleResponse> observer) {
    roles.remove(request.getName());
    observer.onNext(DeleteRoleResponse.getDefaultInstance());
    observer.onCompleted();
  }

  @Override
  public void getWarehouseSettings(
      GetWarehouseSettingsRequest request, StreamObserver<WarehouseSettings> observer) {
    observer.onNext(WarehouseSettings.getDefaultInstance());
    observer.onCompleted();
  }

  @Override
  public void listClosedTables(
      ListClosedTablesRequest request, StreamObserver<ListClosedTablesResponse> observer) {
    observer.onNext(ListClosedTablesResponse.getDefaultInstance());
    observer.onCompleted();
  }

  @Override
  public void listRoles(ListRolesRequest request, StreamObserver<ListRolesResponse> observer) {
    // The test callers hold the first role that had the name "readers", whose ID equals its name.
    observer.onNext(
        ListRolesResponse.newBuilder()
            .putNextIds("readers", "readers")
            .addAllRoles(roles.values())
            .build());
    observer.onCompleted();
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
  }
}
