package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.meta.v1.ClusterDefinition;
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
 * Enforces {@code spec.limits.memory} and {@code spec.limits.spill}.
 *
 * <p>DuckDB has hard limits only for the whole database; its {@code operator_memory_limit} merely
 * sizes the sorts and hash tables of a connection. The database's limits therefore follow the work
 * that is running: a query that runs alone gets exactly its limit, and concurrent queries share the
 * sum of theirs. Thread-safe.
 */
final class ResourceBudget {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceBudget.class);

  /** Parsing and describing other statements need some memory too. */
  private static final long MEMORY_BYTES_MIN = 16L << 20;

  private final DuckDBConnection root;
  private final EngineConfig.SqlEngine node;
  private final Set<Claim> claims = new HashSet<>();
  private long memoryBytes;
  private long spillBytes;

  /** A reservation of node memory and spill space for one operation, held until closed. */
  final class Claim implements AutoCloseable {
    private final ClusterDefinition cluster;

    private Claim(ClusterDefinition cluster) {
      this.cluster = cluster;
    }

    /** Returns the memory that the operation may use. */
    long memoryBytes() {
      long limit =
          cluster.hasMemoryBytes()
              ? Math.max(MEMORY_BYTES_MIN, cluster.getMemoryBytes())
              : Long.MAX_VALUE;
      return Math.min(limit, node.memoryBytesMax());
    }

    /** Returns whether the operation is limited to less than the node's memory. */
    boolean limitsMemory() {
      return memoryBytes() < node.memoryBytesMax();
    }

    @Override
    public void close() {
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
   * Adds a claim and adjusts DuckDB's limits.
   *
   * @param cluster null if only the node's limits apply
   */
  synchronized Claim claim(@Nullable ClusterDefinition cluster) {
    Claim claim = new Claim(cluster == null ? ClusterDefinition.getDefaultInstance() : cluster);
    claims.add(claim);
    apply();
    return claim;
  }

  private synchronized void release(Claim claim) {
    if (claims.remove(claim)) {
      apply();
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
   * Sums the spill limits, which apply per cluster rather than per query. Clusters without a limit
   * share the node's.
   */
  private long spillOfClaims() {
    Map<String, Long> byCluster = new HashMap<>();
    for (Claim claim : claims) {
      ClusterDefinition cluster = claim.cluster;
      if (cluster.hasSpillBytes()) {
        byCluster.merge(cluster.getName(), cluster.getSpillBytes(), Math::max);
      } else {
        byCluster.put("", node.spillBytesMax());
      }
    }
    return byCluster.isEmpty()
        ? node.spillBytesMax()
        : byCluster.values().stream().mapToLong(Long::longValue).sum();
  }

  /**
   * Applies a setting and returns whether it succeeded. DuckDB rejects a limit below current usage;
   * the next claim or release retries.
   */
  private boolean set(String setting, long bytes) {
    try (Statement statement = root.createStatement()) {
      statement.execute("SET " + setting + " = '" + bytes + "B'");
      return true;
    } catch (SQLException e) {
      LOG.debug("budget.not_applied setting=" + setting, e);
      return false;
    }
  }
}
