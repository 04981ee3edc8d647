package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.memory.MemoryWatch;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces a ComputeCluster's {@code spec.limits.memory} and {@code spec.limits.spill}.
 *
 * <p>DuckDB has hard limits only for the whole database; its {@code operator_memory_limit} merely
 * sizes the sorts and hash tables of a connection. This class therefore adjusts the database's
 * limits as queries start and finish. A query that runs alone gets exactly its own limit, and
 * concurrent queries share the sum of their limits. Thread-safe.
 */
public final class ResourceBudget {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceBudget.class);

  /**
   * The lower bound for DuckDB's memory limit, which leaves memory for parsing and describing other
   * statements.
   */
  private static final long MEMORY_BYTES_MIN = 16L << 20;

  private final DuckDBConnection root;
  private final EngineConfig.SqlEngine node;
  private final Set<Claim> claims = new HashSet<>();
  private final IdleGate idleGate = new IdleGate();
  private long memoryBytes;
  private long spillBytes;

  /** A reservation of node memory and spill space for one operation, held until closed. */
  public final class Claim implements AutoCloseable {
    private final ClusterDefinition cluster;
    private final MemoryWatch memory = MemoryGuard.watch();

    private final @Nullable String queryId;

    private Claim(ClusterDefinition cluster, @Nullable String queryId) {
      this.queryId = queryId;
      this.cluster = cluster;
    }

    /** Returns the memory that the operation may use. */
    public long memoryBytes() {
      long limit =
          cluster.hasMemoryBytes()
              ? Math.max(MEMORY_BYTES_MIN, cluster.getMemoryBytes())
              : Long.MAX_VALUE;
      return Math.min(limit, node.memoryBytesMax());
    }

    /** Returns whether the operation is limited to less than the node's memory. */
    public boolean limitsMemory() {
      return memoryBytes() < node.memoryBytesMax();
    }

    @Override
    public void close() {
      memory.close();
      release(this);
    }
  }

  /**
   * Creates the budget.
   *
   * @param root a connection reserved for changing settings
   * @param node the limits that the database was started with
   */
  ResourceBudget(DuckDBConnection root, EngineConfig.SqlEngine node) {
    this.root = root;
    this.node = node;
    this.memoryBytes = node.memoryBytesMax();
    this.spillBytes = node.spillBytesMax();
  }

  /**
   * Reserves memory and spill space for one operation and adjusts DuckDB's limits accordingly.
   *
   * @param cluster null if only the node's limits apply
   */
  public Claim claim(@Nullable ClusterDefinition cluster) {
    return claim(null, cluster);
  }

  /**
   * Like {@link #claim(ClusterDefinition)}, for a statement that consists of several operations.
   */
  public synchronized Claim claim(@Nullable String queryId, @Nullable ClusterDefinition cluster) {
    Claim claim =
        new Claim(cluster == null ? ClusterDefinition.getDefaultInstance() : cluster, queryId);
    claims.add(claim);
    idleGate.operationStarted();
    apply();
    return claim;
  }

  /**
   * Returns a claim for one operation of a statement. If the statement has a claim, the operation
   * has the same limits and reserves nothing more.
   */
  public synchronized Claim claimWithin(String queryId) {
    return claims.stream()
        .filter(claim -> queryId.equals(claim.queryId))
        .findAny()
        .map(claim -> new Claim(claim.cluster, null))
        .orElseGet(() -> claim(null));
  }

  /**
   * Lowers the memory limit for a moment, which makes DuckDB evict its buffers and flush its
   * allocator. An operation that starts meanwhile waits for its claim, and so gets its full limit.
   *
   * @return false if an operation is running
   */
  synchronized boolean evictBuffers() {
    if (!claims.isEmpty()) {
      return false;
    }
    // A rejected limit has also evicted every buffer that can be evicted.
    if (set("memory_limit", MEMORY_BYTES_MIN)) {
      memoryBytes = MEMORY_BYTES_MIN;
    }
    apply();
    return true;
  }

  public IdleGate idleGate() {
    return idleGate;
  }

  private synchronized void release(Claim claim) {
    if (claims.remove(claim)) {
      idleGate.operationFinished();
      apply();
    }
  }

  /**
   * Returns freed memory to the operating system, which DuckDB does whenever its limit is set. The
   * allocator would otherwise cache that memory for a time, and it would count against the ceiling.
   */
  synchronized void releaseFreedMemory() {
    boolean unused = set("memory_limit", memoryBytes);
  }

  /** Frees as much memory as the running operations permit, after an allocation has failed. */
  public void makeRoom() {
    if (!evictBuffers()) {
      releaseFreedMemory();
    }
  }

  private void apply() {
    long memory =
        claims.isEmpty()
            ? node.memoryBytesMax()
            : Math.min(node.memoryBytesMax(), claims.stream().mapToLong(Claim::memoryBytes).sum());
    if (memory != memoryBytes && set("memory_limit", memory)) {
      memoryBytes = memory;
    }
    long spill = spillOfClaims();
    if (spill != spillBytes && set("max_temp_directory_size", spill)) {
      spillBytes = spill;
    }
  }

  /**
   * Returns the total spill limit in bytes of all running operations. A spill limit applies per
   * cluster rather than per query, so each cluster counts once. Clusters without a spill limit
   * share the node's limit with the others, because that limit is sized to fit the volume.
   */
  private long spillOfClaims() {
    Map<String, Long> byCluster = new HashMap<>();
    long nodeBytes = claims.isEmpty() ? node.spillBytesMax() : 0;
    for (Claim claim : claims) {
      ClusterDefinition cluster = claim.cluster;
      if (cluster.hasSpillBytes()) {
        byCluster.merge(cluster.getName(), cluster.getSpillBytes(), Math::max);
      } else {
        nodeBytes = node.spillBytesMax();
      }
    }
    return Math.max(nodeBytes, byCluster.values().stream().mapToLong(Long::longValue).sum());
  }

  /**
   * Sets a DuckDB size limit and returns whether it succeeded. DuckDB rejects a limit below current
   * usage; it is then set again when the next operation starts or finishes.
   */
  private boolean set(String setting, long bytes) {
    try (Statement statement = root.createStatement()) {
      statement.execute("SET " + setting + " = '" + bytes + "B'");
      return true;
    } catch (SQLException e) {
      LOG.debug("DuckDB rejected the new resource limit; will retry later: setting=" + setting, e);
      return false;
    }
  }
}
