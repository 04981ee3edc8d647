package dev.weir.meta.service;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.catalog.CatalogCommit;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The committed namespaces that one transaction has dropped. Valid only within one read of the
 * state.
 */
record DroppedNamespaces(StateView view, String tenant, SqlTransactionRecord.Builder transaction) {
  private static final byte[] FROM_FIRST = {};

  /** A transaction cannot have dropped this many objects, so a longer scan finds nothing new. */
  private static final int SCANNED_MAX = CatalogOverlay.RELATIONS_MAX + 1;

  boolean contains(List<String> levels) {
    return transaction.getDroppedNamespacesList().contains(message(levels));
  }

  /** Drops a namespace that exists in the transaction, whether or not it is committed. */
  void drop(List<String> levels) {
    boolean committed = view.find(StateKeys.namespace(tenant, levels)) != null && !contains(levels);
    if (hasStagedContent(levels) || (committed && hasCommittedContent(levels))) {
      throw new WeirException(
          ErrorCode.NAMESPACE_NOT_EMPTY,
          "namespace " + ScopedNames.text(levels) + " is not empty",
          "Drop its tables, views and namespaces first, or use CASCADE.");
    }
    int created = transaction.getNamespacesList().indexOf(message(levels));
    if (created >= 0) {
      transaction.removeNamespaces(created);
    }
    if (committed) {
      transaction.addDroppedNamespaces(message(levels));
    }
  }

  private boolean hasStagedContent(List<String> levels) {
    return Stream.<List<String>>concat(
            transaction.getRelationsList().stream().map(SqlTransactionRecord.Relation::getNameList),
            transaction.getNamespacesList().stream()
                .map(SqlTransactionRecord.Namespace::getLevelsList))
        .anyMatch(name -> !name.isEmpty() && ScopedNames.parent(name).equals(levels));
  }

  /** Returns whether the namespace has a committed object that the transaction has not used. */
  private boolean hasCommittedContent(List<String> levels) {
    Set<ByteString> used =
        transaction.getRelationsList().stream()
            .map(SqlTransactionRecord.Relation::getBaseNameList)
            .filter(name -> !name.isEmpty() && ScopedNames.parent(name).equals(levels))
            .map(name -> ByteString.copyFrom(StateKeys.relation(tenant, levels, name.getLast())))
            .collect(Collectors.toSet());
    return view.scan(StateKeys.relationsIn(tenant, levels), FROM_FIRST, SCANNED_MAX).stream()
            .anyMatch(entry -> !used.contains(ByteString.copyFrom(entry.key())))
        || view.scan(StateKeys.namespacesBelow(tenant, levels), FROM_FIRST, SCANNED_MAX).stream()
            .anyMatch(entry -> !contains(StateKeys.namespaceOf(entry.key())));
  }

  /** Throws COMMIT_CONFLICT if another statement has created an object in a dropped namespace. */
  void addTo(CatalogCommit commit) {
    for (SqlTransactionRecord.Namespace dropped : transaction.getDroppedNamespacesList()) {
      List<String> levels = List.copyOf(dropped.getLevelsList());
      if (hasCommittedContent(levels)) {
        throw new WeirException(
            ErrorCode.COMMIT_CONFLICT,
            "the transaction drops the namespace "
                + ScopedNames.text(levels)
                + ", but another statement created an object in it",
            "Nothing was committed. Run the transaction again from BEGIN.");
      }
      Versioned<byte[]> version = view.find(StateKeys.catalogVersion(tenant));
      commit.dropNamespace(levels, version == null ? 0 : version.changedAt());
    }
  }

  private static SqlTransactionRecord.Namespace message(List<String> levels) {
    return SqlTransactionRecord.Namespace.newBuilder().addAllLevels(levels).build();
  }
}
