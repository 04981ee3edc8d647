package dev.weir.queue.redis;

import static dev.weir.contracts.testing.TestingWait.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.queue.Coordination;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests real Sentinel and Cluster deployments, including failovers. */
class RedisTopologiesIT extends RedisDeploymentTest {
  private static final int SLOTS = 16_384;

  @Test
  void shouldFindTheMasterThroughSentinel() throws Exception {
    // Given a Sentinel that requires the same password, listed after one that is down
    TestingRedis master = start("--requirepass", "secret");
    TestingRedis sentinel =
        startSentinel(master, "sentinel auth-pass jobs secret", "requirepass secret");
    String hosts = "127.0.0.1:" + TestingPorts.findFree() + ",127.0.0.1:" + sentinel.port();

    // Then
    assertWorks(open(RedisConfig.parse("redis+sentinel://:secret@" + hosts + "/jobs/2")));
    awaitUnhealthy(
        open(RedisConfig.parse("redis+sentinel://:secret@" + hosts + "/other")),
        "monitors no master named other");
  }

  @Test
  @Tag("long")
  void shouldFollowASentinelFailover() throws Exception {
    // Given
    TestingRedis master = start();
    TestingRedis replica = start("--replicaof", "127.0.0.1", Integer.toString(master.port()));
    until(
        "it replicates", () -> replica.send("INFO replication").contains("master_link_status:up"));
    TestingRedis sentinel = startSentinel(master);
    Coordination coordination =
        open(RedisConfig.parse("redis+sentinel://127.0.0.1:" + sentinel.port() + "/jobs"));
    until("the replica is known", () -> sentinel.send("INFO sentinel").contains("slaves=1"));

    assertFailover(coordination, master, replica);
  }

  @Test
  void shouldUseAClusterAndReportAPlainUrlOfItsNodes() throws Exception {
    // Given
    TestingRedis owner = startNode();
    TestingRedis other = startNode();
    formCluster(owner, other);
    for (TestingRedis node : List.of(owner, other)) {
      node.require(RedisAclIT.documentedRules() + " +cluster|nodes");
    }

    // Then the node in the URL need not own the hash slot of Weir's keys, and the documented ACL
    // rules suffice
    assertWorks(open(RedisConfig.parse("redis+cluster://weir:PASSWORD@127.0.0.1:" + other.port())));
    awaitUnhealthy(open(other.config()), "use a redis+cluster:// URL");
    awaitUnhealthy(open(owner.config()), "use a redis+cluster:// URL");
  }

  @Test
  @Tag("long")
  void shouldFollowAClusterFailover() throws Exception {
    // Given three masters, the minimum for a failover vote, and a replica of the master that holds
    // Weir's keys
    TestingRedis owner = startNode();
    TestingRedis other = startNode();
    TestingRedis third = startNode();
    TestingRedis replica = startNode();
    formCluster(owner, other, third, replica);
    String ownerId = owner.send("CLUSTER MYID");
    until("it follows", () -> replica.send("CLUSTER REPLICATE " + ownerId).equals("+OK"));
    until(
        "it replicates", () -> replica.send("INFO replication").contains("master_link_status:up"));
    Coordination coordination =
        open(RedisConfig.parse("redis+cluster://127.0.0.1:" + owner.port()));

    assertFailover(coordination, owner, replica);
  }

  private static void assertFailover(
      Coordination coordination, TestingRedis master, TestingRedis replica) throws Exception {
    assertWorks(coordination);
    String id = coordination.jobs().submit(job()).id();
    // Wait until the replica has all of the master's keys, because replication is asynchronous.
    String keys = master.send("DBSIZE");
    until("the replica has the job", () -> replica.send("DBSIZE").equals(keys));

    master.kill();

    until("the job is back", () -> coordination.jobs().find(id).isPresent() && isMaster(replica));
    assertThat(claim(coordination.jobs()).job().id()).isEqualTo(id);
    assertWorks(coordination);
  }

  private static boolean isMaster(TestingRedis node) {
    return node.send("INFO replication").contains("role:master");
  }

  private TestingRedis startSentinel(TestingRedis master, String... settings) throws Exception {
    return closing(TestingRedis.startSentinel(newFolder(), master, settings));
  }

  private TestingRedis startNode() throws Exception {
    return startInstalled(
        "--cluster-enabled", "yes",
        "--cluster-port", Integer.toString(TestingPorts.findFree()),
        "--cluster-node-timeout", "2000",
        "--repl-diskless-sync-delay", "0");
  }

  /**
   * Forms a Redis Cluster. The first node owns only the hash slot that holds the warehouse's keys.
   * A third node, if given, owns hash slot 0, and a fourth node owns no slots.
   */
  private static void formCluster(TestingRedis... nodes) {
    int slot = Integer.parseInt(nodes[0].send("CLUSTER KEYSLOT weir").substring(1));
    nodes[0].require("CLUSTER ADDSLOTS " + slot);
    nodes[1].require("CLUSTER ADDSLOTSRANGE 1 %d %d %d".formatted(slot - 1, slot + 1, SLOTS - 1));
    nodes[Math.min(2, nodes.length - 1)].require("CLUSTER ADDSLOTS 0");
    String bus = nodes[0].send("CLUSTER NODES").replaceAll("(?s).*@(\\d+).*", "$1");
    for (int i = 1; i < nodes.length; i++) {
      nodes[i].require("CLUSTER MEET 127.0.0.1 " + nodes[0].port() + " " + bus);
    }
    for (TestingRedis node : nodes) {
      until("the cluster is up", () -> node.send("CLUSTER INFO").contains("cluster_state:ok"));
    }
  }
}
