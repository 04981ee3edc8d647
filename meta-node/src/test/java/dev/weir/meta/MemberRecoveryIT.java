package dev.weir.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.RaftNode;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.v1.PrincipalRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberRecoveryIT {
  private static final String REQUEST = "17 lake-meta-0";

  @TempDir Path volume;
  private final int port = TestingPorts.findFree();

  private RaftNode start(Path folder) {
    MetaConfig.Peer self =
        new MetaConfig.Peer(MemberId.of(folder, "lake-meta-0"), "127.0.0.1", port);
    List<MetaConfig.Peer> founders = List.of(self);
    return RaftNode.start(
        new MetaConfig(
            self,
            null,
            founders,
            folder,
            "warehouse",
            null,
            5,
            30_000,
            30_000,
            0,
            MetaConfig.Bootstrap.standard("token")));
  }

  private static void write(RaftNode node, String name) {
    ConditionalWrite.of("default")
        .put(StateKeys.principal("default", name), PrincipalRecord.getDefaultInstance())
        .commit(node);
  }

  private static int count(RaftNode node) {
    return node.read(view -> view.scan(StateKeys.principals("default"), new byte[0], 100)).size();
  }

  @Test
  void shouldKeepEveryLoggedWriteAndSurviveAnInterruption() throws Exception {
    // Given a volume snapshot whose state lags behind its Raft snapshot and log
    Path folder = volume.resolve("meta");
    long index;
    try (RaftNode node = start(folder)) {
      IntStream.range(0, 12).forEach(i -> write(node, "user" + i));
      index = node.status().appliedIndex();
    }
    FileTrees.delete(folder.resolve("state"));
    String id = MemberId.of(folder, "lake-meta-0");

    // When the process dies between moving the old directory and the new one
    assertThat(MemberRecovery.prepare(folder, "lake-meta-0", REQUEST)).isTrue();
    Files.move(folder, volume.resolve("meta.recovering"));
    assertThat(MemberRecovery.prepare(folder, "lake-meta-0", REQUEST)).isTrue();

    // Then
    try (RaftNode node = start(folder)) {
      assertThat(count(node)).isEqualTo(12);
      assertThat(node.status().appliedIndex()).isGreaterThan(index + 1_000_000);
      assertThat(node.status().nodeId()).isNotEqualTo(id);
      write(node, "later");
    }
    assertThat(MemberRecovery.prepare(folder, "lake-meta-0", REQUEST)).isTrue();
    try (RaftNode node = start(folder)) {
      assertThat(count(node)).isEqualTo(13);
    }
  }

  @Test
  void shouldSetTheStateOfOtherMembersAside() {
    Path folder = volume.resolve("meta");
    String id = MemberId.of(folder, "lake-meta-1");

    assertThat(MemberRecovery.prepare(folder, "lake-meta-1", REQUEST)).isFalse();

    assertThat(MemberId.of(folder, "lake-meta-1")).isNotEqualTo(id);
    assertThat(MemberId.of(volume.resolve("meta.before-17"), "lake-meta-1")).isEqualTo(id);
  }

  @Test
  void shouldNotBootstrapAGroupFromAnEmptyVolume() {
    Path folder = volume.resolve("meta");
    String unused = MemberId.of(folder, "lake-meta-0");

    assertThat(MemberRecovery.prepare(folder, "lake-meta-0", REQUEST)).isFalse();
  }
}
