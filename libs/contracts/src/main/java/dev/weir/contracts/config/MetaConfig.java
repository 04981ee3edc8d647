package dev.weir.contracts.config;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Settings of one node of the meta Raft group. All nodes of a group must have the same {@code
 * warehouseFolder} and {@code bootstrap}.
 *
 * @param self this node; with port 0 it opens no Raft listener and remains the only member
 * @param logHost interface that the Raft server binds to, {@code 0.0.0.0} for all; null for the
 *     host of {@code self}
 * @param founders initial members of the group (1, 3 or 5); if empty, the node waits to be added to
 *     an existing group. Read only while the node has no Raft log; afterwards the log defines the
 *     membership
 * @param dataFolder directory for the node's Raft log and state; used by one process at a time
 * @param warehouseFolder object store key prefix of the tenants' tables, without a leading or
 *     trailing slash
 * @param listen address of the gRPC service; null to serve in-process calls only. Its TLS settings
 *     also apply to Raft
 * @param snapshotEveryEntries number of log entries between state snapshots; entries before a
 *     snapshot are deleted
 * @param writeTimeoutMillis timeout of a write, including leader elections
 * @param readTimeoutMillis timeout of a read, including leader elections
 * @param diskReserveBytes free space that writes must leave on the disk of {@code dataFolder}, so
 *     that in-flight log entries always fit: a failed log write stops the node. 0 reserves no space
 * @param bootstrap the tenant and administrator to create if the group has no tenants yet
 */
public record MetaConfig(
    Peer self,
    @Nullable String logHost,
    List<Peer> founders,
    Path dataFolder,
    String warehouseFolder,
    @Nullable Listen listen,
    long snapshotEveryEntries,
    long writeTimeoutMillis,
    long readTimeoutMillis,
    long diskReserveBytes,
    Bootstrap bootstrap) {

  public static final long SNAPSHOT_EVERY_ENTRIES_DEFAULT = 20_000;

  /** Default read and write timeout, chosen to outlast a leader election. */
  public static final long TIMEOUT_MILLIS_DEFAULT = 10_000;

  /** Default free disk space that writes must leave, enough for several Raft log segments. */
  public static final long DISK_RESERVE_BYTES_DEFAULT = 64L << 20;

  public MetaConfig {
    founders = List.copyOf(founders);
  }

  /** Returns the TLS settings of all listeners of this node, or null for plaintext. */
  public @Nullable ComponentTls tls() {
    return listen == null ? null : listen.tls();
  }

  /** Returns whether this is a permanent single-member group, which has no Raft listener. */
  public boolean isSingleNode() {
    return self.port() == 0;
  }

  /** Returns the settings for standalone mode: a single-member group without listeners. */
  public static MetaConfig single(Path dataFolder, Bootstrap bootstrap) {
    Peer self = new Peer("meta-0", "127.0.0.1", 0);
    return new MetaConfig(
        self,
        null,
        List.of(self),
        dataFolder,
        "warehouse",
        null,
        SNAPSHOT_EVERY_ENTRIES_DEFAULT,
        TIMEOUT_MILLIS_DEFAULT,
        TIMEOUT_MILLIS_DEFAULT,
        DISK_RESERVE_BYTES_DEFAULT,
        bootstrap);
  }

  /**
   * A member of the Raft group.
   *
   * @param id unique within the group; never reused with a different disk
   * @param host host name or address at which the other members reach it
   * @param port the Raft port, not the port of the gRPC service
   */
  public record Peer(String id, String host, int port) {}

  /**
   * The listen address of the gRPC service. The service trusts the principal that a caller names in
   * a request, so any address other than loopback requires a token.
   *
   * @param host host name or address of the interface
   * @param port 0 for any free port
   * @param token the token that callers must present; null to accept every caller
   * @param tls mutual TLS; null for plaintext
   */
  public record Listen(
      String host, int port, @Nullable ComponentToken token, @Nullable ComponentTls tls) {
    /** Creates a plaintext listener without authentication. */
    public Listen(String host, int port) {
      this(host, port, null, null);
    }
  }

  /**
   * The first tenant and its administrator.
   *
   * @param tenant name of the tenant
   * @param principal name of the administrator
   * @param namespace the tenant's first namespace
   * @param token the administrator's first token; null to generate a token, which is returned only
   *     once. In a multi-node group it must be set to the same value on every node
   */
  public record Bootstrap(
      String tenant, String principal, String namespace, @Nullable String token) {

    /**
     * Returns the default bootstrap settings: tenant {@code default}, administrator {@code admin}
     * and namespace {@code default}.
     */
    public static Bootstrap standard(@Nullable String token) {
      return new Bootstrap("default", "admin", "default", token);
    }

    /** Omits the token, because records may be logged. */
    @Override
    public String toString() {
      return "Bootstrap[tenant=" + tenant + ", principal=" + principal + "]";
    }
  }
}
