package dev.weir.meta.raft;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.config.MetaConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Translates a node's configuration to Ratis settings. */
final class RaftSettings {
  /** Maximum size of a transaction, chosen to be below all of Ratis's entry limits. */
  static final int TRANSACTION_BYTES_MAX = 1 << 20;

  private static final RaftGroupId GROUP =
      RaftGroupId.valueOf(UUID.fromString("77656972-6d65-7461-2d67-726f75702d31"));
  private static final TimeDuration PAUSE_MAX = TimeDuration.valueOf(10_000, TimeUnit.DAYS);
  private static final int SNAPSHOTS_RETAINED = 2;
  private static final int PENDING_WRITES_MAX = 4096;
  private static final long PROBE_TIMEOUT_MILLIS_MAX = 1_000;

  private RaftSettings() {}

  /**
   * Returns the initial group, which has no members if this node is waiting to join an existing
   * group.
   */
  static RaftGroup group(MetaConfig config) {
    return RaftGroup.valueOf(GROUP, peers(config.founders()));
  }

  /** Returns the directory in which Ratis stores the group's log and snapshots. */
  static Path storage(Path dataFolder) {
    return dataFolder.resolve("log").resolve(GROUP.getUuid().toString());
  }

  static List<RaftPeer> peers(List<MetaConfig.Peer> peers) {
    return peers.stream().map(RaftSettings::peer).toList();
  }

  private static RaftPeer peer(MetaConfig.Peer peer) {
    return RaftPeer.newBuilder()
        .setId(peer.id())
        .setAddress(peer.host() + ":" + peer.port())
        .build();
  }

  static RaftProperties properties(MetaConfig config) {
    RaftProperties properties = new RaftProperties();
    Path log = config.dataFolder().resolve("log");
    RaftServerConfigKeys.setStorageDir(properties, List.of(log.toFile()));
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    RaftServerConfigKeys.Read.setTimeout(properties, millis(config.readTimeoutMillis()));
    RaftServerConfigKeys.Write.setElementLimit(properties, PENDING_WRITES_MAX);
    snapshots(properties, config);
    if (config.isSingleNode()) {
      single(properties);
    } else {
      replicated(properties, config);
    }
    return properties;
  }

  /** Returns the transport parameters: the {@link RecipientCheck} and, with TLS, the keys. */
  static Parameters parameters(MetaConfig config) {
    Parameters parameters = new Parameters();
    if (config.isSingleNode()) {
      return parameters;
    }
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters, (server, services) -> server.intercept(new RecipientCheck(config.self().id())));
    ComponentTls tls = config.tls();
    if (tls != null) {
      GrpcConfigKeys.TLS.setConf(
          parameters,
          GrpcTlsConfig.newBuilder()
              .setKeyManager(tls.keys())
              .setTrustManager(tls.trust())
              .setMutualTls(true)
              // Use the JDK's TLS provider, because the default provider is a native library that
              // would be unpacked at every start.
              .setSslProvider(SslProvider.JDK)
              .build());
    }
    return parameters;
  }

  /**
   * Returns the properties for status probes to peers, which time out quickly and are then
   * repeated.
   */
  static RaftProperties probeProperties(MetaConfig config) {
    RaftProperties properties = properties(config);
    RaftClientConfigKeys.Rpc.setRequestTimeout(
        properties, millis(Math.min(PROBE_TIMEOUT_MILLIS_MAX, config.readTimeoutMillis())));
    return properties;
  }

  private static void snapshots(RaftProperties properties, MetaConfig config) {
    // Raise the JVM pause after which Ratis shuts down, because Ratis mistakes a suspended machine
    // for a long pause.
    RaftServerConfigKeys.setCloseThreshold(properties, PAUSE_MAX);
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
        properties, config.snapshotEveryEntries());
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, SNAPSHOTS_RETAINED);
    // The on-disk state is already complete up to its applied index, so a snapshot at shutdown
    // would only duplicate it.
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    // Purge the log up to the snapshot, even if a follower still lacks those entries. That follower
    // receives the snapshot instead; retaining the log for it could fill the disk.
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(
        properties, (int) Math.min(1024, config.snapshotEveryEntries()));
    // A snapshot frees only closed segments, and the open one stays on the heap.
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("2MB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
    // Set the segment count so high that only the size limit of the cache applies. If the count is
    // exceeded, Ratis 3.3 can deadlock when closing the log, because closing holds the lock that
    // eviction waits for.
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 10_000);
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("32MB"));
    RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("4MB"));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("2MB"));
  }

  /**
   * Configures a single node, which elects itself almost immediately because it has no peers to
   * wait for. Later elections follow only a long pause of the process. Their maximum timeout is
   * long, because an idle leader wakes at that interval.
   */
  private static void single(RaftProperties properties) {
    RaftConfigKeys.Rpc.setType(properties, new SingleNodeRpc());
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(10));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(1000));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(10));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(20));
  }

  /**
   * Configures a replicated group. The election timeout of one second outlasts a GC pause or a slow
   * disk write.
   */
  private static void replicated(RaftProperties properties, MetaConfig config) {
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(1000));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(2000));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(300));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(900));
    RaftClientConfigKeys.Rpc.setRequestTimeout(
        properties, millis(Math.min(3000, config.writeTimeoutMillis())));
    // Work around a Ratis 3.3 bug that makes a follower acknowledge entries that it does not have.
    // With this option enabled, if the leader resends entries that are still being written together
    // with later entries, the follower drops the later entries.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // Send heartbeats on the same stream as entries. A heartbeat that overtakes entries would be
    // treated as a gap.
    GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
    String logHost = config.logHost();
    GrpcConfigKeys.Server.setHost(properties, logHost == null ? config.self().host() : logHost);
    GrpcConfigKeys.Server.setPort(properties, config.self().port());
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }
}
