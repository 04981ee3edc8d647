package dev.weir.worker.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.v1.ChangedObject;
import dev.weir.contracts.meta.v1.ListChangesRequest;
import dev.weir.contracts.meta.v1.ListChangesResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaStreamServiceGrpc;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotWatchTest {
  private final List<String> resolved = new ArrayList<>();
  private final List<ChangedObject> changed = new ArrayList<>();
  private Server server;
  private ManagedChannel channel;
  private SnapshotWatch watch;

  private final class TestingCatalog extends MetaServiceGrpc.MetaServiceImplBase {
    @Override
    public void resolve(ResolveRequest request, StreamObserver<ResolveResponse> out) {
      resolved.add(request.getNames(0).getName());
      out.onNext(
          ResolveResponse.newBuilder()
              .addRelations(Relation.newBuilder().setSnapshotId(1))
              .build());
      out.onCompleted();
    }
  }

  private final class TestingChanges extends MetaStreamServiceGrpc.MetaStreamServiceImplBase {
    @Override
    public void listChanges(ListChangesRequest request, StreamObserver<ListChangesResponse> out) {
      out.onNext(ListChangesResponse.newBuilder().addAllObjects(changed).build());
      changed.clear();
      out.onCompleted();
    }
  }

  @BeforeEach
  void start() throws IOException {
    String name = InProcessServerBuilder.generateName();
    server =
        InProcessServerBuilder.forName(name)
            .directExecutor()
            .addService(new TestingCatalog())
            .addService(new TestingChanges())
            .build()
            .start();
    channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    watch = new SnapshotWatch(MetaServiceGrpc.newBlockingStub(channel));
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  /** Checks one trigger on each of two tables, and returns the tables that were read. */
  private List<String> round() {
    resolved.clear();
    watch.beginRound();
    for (String table : List.of("a", "b")) {
      ContentKey key = new ContentKey("default", ContentKind.NOTEBOOK, table);
      assertThat(
              watch.fingerprint(
                  new SchedulePlan(key, table, "ada", table, "", null, List.of(table))))
          .isEqualTo("@1");
    }
    return resolved;
  }

  @Test
  void shouldReadOnlyTheTablesThatMayHaveChanged() {
    assertThat(round()).containsExactly("a", "b");
    assertThat(round()).isEmpty();

    changed.add(MetaChanges.relation("b"));
    assertThat(round()).containsExactly("b");

    changed.add(MetaChanges.RESOLUTION);
    assertThat(round()).containsExactly("a", "b");
  }
}
