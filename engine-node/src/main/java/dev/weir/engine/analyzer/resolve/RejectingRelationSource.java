package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.query.Caller;
import java.util.Collection;

/**
 * A source that rejects all lookups. Used on compute nodes, which receive resolved relations with
 * each query and must not resolve names themselves.
 */
public enum RejectingRelationSource implements RelationSource {
  INSTANCE;

  @Override
  public ResolveResponse resolve(Caller caller, Collection<RelationName> names) {
    throw unsupported();
  }

  @Override
  public ListRelationsResponse listRelations(Caller caller) {
    throw unsupported();
  }

  private static WeirException unsupported() {
    return new WeirException(
        ErrorCode.INTERNAL,
        "a compute node attempted to resolve table names, which only a gateway may do");
  }
}
