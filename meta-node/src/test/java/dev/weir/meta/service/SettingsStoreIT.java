package dev.weir.meta.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.meta.backup.ExportedState;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.RaftNode;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.PrincipalRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsStoreIT {
  private static final ClusterDefinition SMALL =
      ClusterDefinition.newBuilder()
          .setName("small")
          .setQueueMax(1)
          .setConcurrentQueriesMax(1)
          .build();
  private static final WarehouseSettings SETTINGS =
      WarehouseSettings.newBuilder().setDefaultCluster("small").addClusters(SMALL).build();

  @TempDir Path folder;

  private RaftNode start() {
    return RaftNode.start(MetaConfig.single(folder, MetaConfig.Bootstrap.standard(null)));
  }

  @Test
  void shouldStoreValidSettingsOnceAndAcrossARestart() {
    try (RaftNode raft = start()) {
      SettingsStore store = new SettingsStore(raft);
      assertThat(store.load()).isEqualTo(WarehouseSettings.getDefaultInstance());

      assertThat(store.put(SETTINGS)).isTrue();
      assertThat(store.put(SETTINGS)).isFalse();
      assertThatThrownBy(
              () ->
                  store.put(
                      SETTINGS.toBuilder()
                          .setClusters(0, SMALL.toBuilder().setQueueMax(0))
                          .build()))
          .hasMessageContaining("do not allow any query to run");
    }
    try (RaftNode raft = start()) {
      assertThat(new SettingsStore(raft).load()).isEqualTo(SETTINGS);
    }
  }

  @Test
  void shouldRestoreClusterGrantsWithTheirIds() throws IOException {
    try (RaftNode raft = start()) {
      SettingsStore store = new SettingsStore(raft);
      WarehouseSettings bound = grantedTo(Ids.of("ada", 3));
      ConditionalWrite.of("")
          .put(StateKeys.warehouseSettings(), bound.toBuilder().setMcpAllowWrites(true).build())
          .commit(raft);
      byte[] backup = raft.read(StateBackup::of);

      store.put(WarehouseSettings.getDefaultInstance());
      StateBackup.restore(raft, new ByteArrayInputStream(backup));
      assertThat(store.load()).as("before any settings are published").isEqualTo(bound);
      assertThat(store.put(grantedTo(""))).isFalse();

      store.put(SETTINGS);
      store.put(grantedTo("").toBuilder().setDefaultCluster("other").build());
      StateBackup.restore(raft, new ByteArrayInputStream(backup));
      assertThat(store.load()).isEqualTo(bound.toBuilder().setDefaultCluster("other").build());
    }
  }

  @Test
  void shouldBindAGrantThatTheBackupLacksToTheRestoredUser() throws IOException {
    ByteString.Output backup = ByteString.newOutput();
    Mutation.newBuilder()
        .setKey(ByteString.copyFrom(StateKeys.principal("default", "ada")))
        .setPut(PrincipalRecord.newBuilder().setGeneration(3).build().toByteString())
        .build()
        .writeDelimitedTo(backup);
    ExportedState state = ExportedState.parse(backup.toByteString().newInput());
    try (RaftNode raft = start()) {
      SettingsStore store = new SettingsStore(raft);
      store.put(grantedTo(""));

      for (ByteString chunk : state.forImport(Map.of()).toChunks()) {
        StateBackup.restore(raft, chunk.newInput());
      }

      assertThat(store.load()).isEqualTo(grantedTo(Ids.of("ada", 3)));
    }
  }

  private static WarehouseSettings grantedTo(String id) {
    WarehouseSettings.Builder settings = SETTINGS.toBuilder();
    settings.getClustersBuilder(0).getGrantsBuilder().putUsers("ada", id);
    return settings.build();
  }
}
