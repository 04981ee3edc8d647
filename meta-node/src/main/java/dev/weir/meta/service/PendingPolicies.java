package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.meta.access.EffectiveAccess;
import dev.weir.meta.access.PolicyCombiner;
import dev.weir.meta.access.PolicySource;
import dev.weir.meta.catalog.CatalogContext;
import dev.weir.meta.catalog.CatalogPolicies;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The relations of one lookup whose policies must still be fitted to their columns. That can read
 * metadata files, so it happens after the read of the state. Not thread-safe.
 */
final class PendingPolicies {
  private final CatalogPolicies policies;
  private final Map<TableName, Supplier<Policy>> pending = new HashMap<>();
  private final Map<String, RelationRecord> staged = new HashMap<>();
  private final Function<List<String>, Optional<PolicySource>> sources;

  PendingPolicies(CatalogContext context) {
    this.policies = new CatalogPolicies(context);
    this.sources = policies.sources(staged);
  }

  /**
   * Lets subqueries read a table that the transaction has changed. They read the latest commit of
   * any other table, so that a revocation also reaches open transactions.
   */
  void addStaged(RelationRecord table) {
    staged.put(table.getUuid(), table);
  }

  void add(TableName name, RelationRecord record, EffectiveAccess access) {
    if (access.hasRestrictions()) {
      pending.put(name, () -> policies.on(ScopedNames.of(name), record, sources).of(access));
    }
  }

  ResolveResponse complete(ResolveResponse response) {
    if (pending.isEmpty()) {
      return response;
    }
    ResolveResponse.Builder complete = response.toBuilder();
    complete.getRelationsBuilderList().forEach(this::fit);
    return complete.build();
  }

  /** Lists a relation with missing or corrupt metadata as closed, instead of failing. */
  ListRelationsResponse complete(ListRelationsResponse response) {
    if (pending.isEmpty()) {
      return response;
    }
    ListRelationsResponse.Builder complete = response.toBuilder();
    for (Relation.Builder relation : complete.getRelationsBuilderList()) {
      try {
        fit(relation);
      } catch (WeirException unreadable) {
        if (unreadable.code() == ErrorCode.UNAVAILABLE) {
          throw unreadable;
        }
        relation.setPolicy(
            PolicyCombiner.close(relation.getPolicy(), "its metadata cannot be read"));
      }
    }
    return complete.build();
  }

  private void fit(Relation.Builder relation) {
    Supplier<Policy> policy = pending.get(relation.getName());
    if (policy != null && relation.getKind() != RelationKind.RELATION_KIND_UNSPECIFIED) {
      relation.setPolicy(policy.get());
    }
  }
}
