package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.ResolveResponse;
import java.util.Collection;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Looks up tables and views by name. Thread-safe. */
public interface RelationSource {

  /**
   * Resolves {@code names} for {@code caller}, in order, against one consistent state of the
   * catalog.
   */
  ResolveResponse resolve(Caller caller, Collection<RelationName> names);

  /** Lists all namespaces and relations visible to {@code caller}. */
  ListRelationsResponse listRelations(Caller caller);

  /** Like {@link #listRelations}, but includes the views that store macros. */
  default ListRelationsResponse listWithMacros(Caller caller) {
    return listRelations(caller);
  }

  /** Returns precomputed contents of {@code information_schema}, or null if there are none. */
  default @Nullable String schemaRows() {
    return null;
  }

  /**
   * Records the snapshot of a foreign table in the caller's transaction, unless it has recorded
   * another.
   *
   * @return the recorded snapshot; empty if this source cannot record it
   */
  default OptionalLong pinForeignSnapshot(Caller caller, RelationName name, long snapshotId) {
    return OptionalLong.empty();
  }
}
