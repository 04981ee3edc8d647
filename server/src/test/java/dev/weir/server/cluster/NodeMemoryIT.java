package dev.weir.server.cluster;

import static dev.weir.server.testing.TestingQueryRunner.json;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.config.AllocatorEnvironment;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc;
import dev.weir.contracts.engine.v1.RunEvent;
import dev.weir.contracts.engine.v1.Task;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.engine.ComputeNode;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests statements whose values exceed the memory of a compute node. */
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NodeMemoryIT {
  private static TestingCluster cluster;

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    cluster = new TestingCluster(root);
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
  }

  @Test
  @Order(1)
  void shouldRetryTheNeighborsOfTheQueryThatEndedANodeButNotTheQuery() throws Exception {
    Server dying =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .fallbackHandlerRegistry(VersionCheck.registryOf(List.of(new TestingExhaustedNode())))
            .build()
            .start();
    try {
      lease(dying, 60_000);
      QueryHandle culprit = cluster.sql().submit(request("SELECT 'culprit' FROM range(1)"));
      QueryHandle neighbor = cluster.sql().submit(request("SELECT count(*) FROM range(7)"));

      assertThat(culprit.await().error().code()).isEqualTo("OUT_OF_MEMORY");
      lease(dying, 0);
      try (ComputeNode next = cluster.compute("next")) {
        assertThat(neighbor.await().error()).isNull();
        assertThat(json(neighbor)).isEqualTo("[[7]]");
      }
    } finally {
      dying.shutdownNow().awaitTermination();
    }
  }

  /** The node's ceiling is about 1 GiB. */
  @Test
  @Order(2)
  @EnabledOnOs(OS.LINUX)
  void shouldFailEachKindOfAllocationWithoutEndingTheNode() throws Exception {
    Map<String, String> environment = new HashMap<>();
    AllocatorEnvironment.addTo(environment);
    Process node = cluster.process("guarded", environment);
    try {
      for (String sql :
          List.of(
              "SELECT len(range(300000000))",
              "SELECT length(printf('%2000000000d', range)) FROM range(1)",
              "SELECT max(length(repeat(repeat('x', 1000) || range, 1000))) FROM range(2000)",
              "SELECT repeat(repeat('x', 1000) || range, 20) FROM range(100000)",
              "CREATE TABLE lengths AS SELECT len(range(300000000 + range)) FROM range(1)")) {
        QueryHandle oversized = cluster.sql().submit(request(sql));
        QueryHandle small =
            cluster.sql().submit(request("SELECT count(*) FROM range(" + sql.length() + ")"));

        assertThat(oversized.await().error())
            .as(sql)
            .satisfies(
                error -> assertThat(error.code()).as(error.message()).isEqualTo("OUT_OF_MEMORY"));
        assertThat(small.await().error()).isNull();
        assertThat(node.isAlive()).isTrue();
      }
      assertThat(json(cluster.sql().run(request("SELECT len(range(20000000))"))))
          .isEqualTo("[[20000000]]");
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  private static void lease(Server node, int ttlMillis) {
    cluster
        .meta()
        .renewNode(
            RenewNodeRequest.newBuilder()
                .setNode(
                    dev.weir.contracts.meta.v1.ComputeNode.newBuilder()
                        .setId("exhausted")
                        .setVersion(VersionCheck.VERSION)
                        .setCluster("default")
                        .setHost("127.0.0.1")
                        .setPort(node.getPort())
                        .setAccepting(true))
                .setTtlMillis(ttlMillis)
                .build());
  }

  /** A node that suspects its two queries, clears the one that stops, and then is killed. */
  private static final class TestingExhaustedNode
      extends ComputeServiceGrpc.ComputeServiceImplBase {
    private final List<StreamObserver<RunEvent>> calls = new ArrayList<>();

    @Override
    public synchronized void run(Task task, StreamObserver<RunEvent> events) {
      calls.add(events);
      events.onNext(RunEvent.newBuilder().setSuspected(true).build());
      if (!task.getSql().contains("culprit")) {
        events.onNext(RunEvent.newBuilder().setSuspected(false).build());
      }
      if (calls.size() == 2) {
        calls.forEach(call -> call.onError(Status.UNAVAILABLE.asRuntimeException()));
      }
    }
  }
}
