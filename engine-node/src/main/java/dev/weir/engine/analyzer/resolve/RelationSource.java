package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.query.Caller;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Who knows what names mean. Thread-safe. */
public interface RelationSource {

  /** What {@code names} mean for {@code caller}, in their order, all at one point in time. */
  ResolveResponse resolve(Caller caller, Collection<RelationName> names);

  /** Everything that {@code caller} may know of. */
  ListRelationsResponse listRelations(Caller caller);

  /** What {@code information_schema} shows, when that was found out before; null: nobody did. */
  default @Nullable String schemaRows() {
    return null;
  }
}
