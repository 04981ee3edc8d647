package dev.weir.engine.analyzer.command;

import dev.weir.contracts.meta.v1.Privilege;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where a statement runs, and the data that it reads there.
 *
 * @param writePrivileges for a write that the write scheduler admits, the privileges of which the
 *     caller needs at least one before a cluster is resumed; empty for any other statement
 * @param queryOnTrino whether a Trino cluster evaluates the sources in its own dialect
 * @param trinoRefusal the feature for which a Trino cluster refuses the statement, usually because
 *     DuckDB would evaluate it, where the same text can have another value; null if there is none
 */
public record Execution(
    Set<Privilege> writePrivileges,
    Sources sources,
    boolean queryOnTrino,
    @Nullable String trinoRefusal) {
  static final Set<Privilege> ANY_WRITE =
      Set.of(Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE, Privilege.DROP);

  /** Runs in the gateway and reads no table other than its target. */
  static final Execution GATEWAY = inGateway(Sources.NONE);

  /** Writes without using the cluster of its request. */
  static final Execution WRITE = new Execution(ANY_WRITE, Sources.NONE, false, null);

  static Execution inGateway(Sources sources) {
    return new Execution(Set.of(), sources, false, null);
  }

  static Execution nativeOnly(String feature, Set<Privilege> writePrivileges, Sources sources) {
    return new Execution(writePrivileges, sources, false, feature);
  }

  public boolean isScheduled() {
    return !writePrivileges.isEmpty();
  }
}
