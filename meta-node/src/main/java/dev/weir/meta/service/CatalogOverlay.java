package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.meta.catalog.CatalogRecords;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.SessionRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord.Relation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The catalog as one transaction sees it: the relations that the transaction has used, laid over
 * the committed relations and the session's temporary tables. Changes go to a working copy of the
 * transaction's record. Valid only within one read of the state.
 */
final class CatalogOverlay {
  /** Maximum number of tables, views and namespaces that one transaction reads or changes. */
  static final int RELATIONS_MAX = 500;

  private final StateView view;
  private final String tenant;
  private final TemporaryTables temporary;
  private final SqlTransactionRecord.Builder transaction;
  private final DiscardedFolders discarded;
  private final DroppedNamespaces droppedNamespaces;
  private final StagedPrivileges privileges;

  /**
   * A relation outside the transaction.
   *
   * @param name its name as stored
   * @param changedAt the log entry that last changed it; 0 for a temporary table
   */
  record Live(List<String> name, RelationRecord record, long changedAt) {}

  CatalogOverlay(
      StateView view,
      String tenant,
      TemporaryTables temporary,
      SqlTransactionRecord.Builder transaction,
      DiscardedFolders discarded) {
    this.view = view;
    this.tenant = tenant;
    this.temporary = temporary;
    this.transaction = transaction;
    this.discarded = discarded;
    this.droppedNamespaces = new DroppedNamespaces(view, tenant, transaction);
    this.privileges = new StagedPrivileges(view, tenant, transaction);
  }

  DroppedNamespaces droppedNamespaces() {
    return droppedNamespaces;
  }

  StagedPrivileges privileges() {
    return privileges;
  }

  @Nullable Live findLive(List<String> name) {
    if (ScopedNames.isTemporary(name)) {
      SessionRecord.Table table = temporary.find(name.getLast());
      return table == null || !table.hasPointer()
          ? null
          : new Live(List.of(Scopes.TEMPORARY, table.getName()), table.getPointer(), 0);
    }
    Versioned<RelationRecord> found =
        CatalogRecords.relation(view, tenant, ScopedNames.parent(name), name.getLast());
    return found == null ? null : new Live(name, found.value(), found.changedAt());
  }

  /** Returns whether the relation was dropped or renamed outside the transaction. */
  boolean isGone(Relation relation) {
    if (!relation.hasBase()) {
      return false;
    }
    Live live = findLive(relation.getBaseNameList());
    return live == null || !live.record().getUuid().equals(relation.getBase().getUuid());
  }

  /**
   * Throws COMMIT_CONFLICT if the relation was dropped or renamed outside the transaction. It must
   * not be read either: its files may be deleted, and the grants on its name are now another's.
   */
  void requirePresent(Relation relation) {
    if (isGone(relation)) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          ScopedNames.text(relation.getBaseNameList())
              + " was dropped or renamed by another statement during the transaction",
          "Nothing was committed. End the transaction and run it again from BEGIN.");
    }
  }

  /** Returns the relation that has this name in the transaction, without pinning it. */
  @Nullable Relation find(List<String> name) {
    boolean vacated = false;
    for (Relation relation : transaction.getRelationsList()) {
      if (ScopedNames.same(relation.getNameList(), name)) {
        return relation;
      }
      vacated |= ScopedNames.same(relation.getBaseNameList(), name);
    }
    Live live = vacated ? null : findLive(name);
    return live == null
        ? null
        : Relation.newBuilder()
            .addAllBaseName(live.name())
            .setBase(live.record())
            .addAllName(live.name())
            .setStaged(live.record())
            .build();
  }

  /**
   * Fixes the version in which the transaction sees a relation that {@link #find} returned.
   *
   * @return the relation's index in the transaction's record
   */
  int pin(Relation relation) {
    requirePresent(relation);
    int index = transaction.getRelationsList().indexOf(relation);
    if (index >= 0) {
      return index;
    }
    requireCapacity();
    transaction.addRelations(relation);
    return transaction.getRelationsCount() - 1;
  }

  /** Fixes the snapshot of a foreign table, and returns the updated relation. */
  Relation pinForeignSnapshot(Relation relation, long snapshotId) {
    Relation pinned = relation.toBuilder().setForeignSnapshotId(snapshotId).build();
    transaction.setRelations(pin(relation), pinned);
    return pinned;
  }

  private void requireCapacity() {
    int namespaces = transaction.getNamespacesCount() + transaction.getDroppedNamespacesCount();
    if (transaction.getRelationsCount() + namespaces >= RELATIONS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a transaction can use at most " + RELATIONS_MAX + " tables, views and namespaces",
          "Commit, and continue in another transaction.");
    }
  }

  /** Returns the relations that the transaction has used. */
  List<Relation> used() {
    return transaction.getRelationsList();
  }

  /** Returns the relations that the transaction has created, changed, renamed or dropped. */
  List<Relation> changed() {
    return used().stream()
        .filter(relation -> isMoved(relation) || !relation.getBase().equals(relation.getStaged()))
        .toList();
  }

  /** Returns whether the transaction has created, renamed or dropped the relation. */
  static boolean isMoved(Relation relation) {
    return !relation.getBaseNameList().equals(relation.getNameList());
  }

  /** Returns the new names of renamed relations, and an empty name for each dropped relation. */
  Map<List<String>, List<String>> moves() {
    Map<List<String>, List<String>> moves = new HashMap<>();
    for (Relation relation : used()) {
      if (relation.hasBase() && isMoved(relation)) {
        moves.put(List.copyOf(relation.getBaseNameList()), List.copyOf(relation.getNameList()));
      }
    }
    return moves;
  }

  /** Returns the namespaces that the transaction has created and that do not exist outside it. */
  List<List<String>> newNamespaces() {
    return transaction.getNamespacesList().stream()
        .map(namespace -> List.<String>copyOf(namespace.getLevelsList()))
        .filter(levels -> !isCommitted(levels))
        .toList();
  }

  boolean hasNamespace(List<String> levels) {
    return Scopes.isTemporary(levels) || isCommitted(levels) || newNamespaces().contains(levels);
  }

  private boolean isCommitted(List<String> levels) {
    return view.find(StateKeys.namespace(tenant, levels)) != null
        && !droppedNamespaces.contains(levels);
  }

  void dropNamespace(List<String> levels) {
    if (Scopes.isTemporary(levels)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the namespace of temporary tables cannot be dropped",
          "Drop its tables, or run DISCARD TEMP after the transaction.");
    }
    requireNamespace(levels);
    requireCapacity();
    privileges.requireUnaffected(levels);
    droppedNamespaces.drop(levels);
  }

  void createNamespace(List<String> levels) {
    if (levels.isEmpty() || levels.size() > NameValidator.LEVELS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a namespace must have 1 to " + NameValidator.LEVELS_MAX + " levels");
    }
    levels.forEach(level -> NameValidator.check("namespace", level));
    if (hasNamespace(levels)) {
      throw exists(levels);
    }
    if (levels.size() > 1) {
      requireNamespace(ScopedNames.parent(levels));
    }
    requireCapacity();
    transaction.addNamespaces(SqlTransactionRecord.Namespace.newBuilder().addAllLevels(levels));
  }

  void create(List<String> name, RelationRecord record) {
    requireUnused(name);
    pin(Relation.newBuilder().addAllName(name).setStaged(record).build());
  }

  void replace(List<String> name, String expectedLocation, RelationRecord record, boolean alters) {
    Relation relation = require(name);
    if (!relation.getStaged().getMetadataLocation().equals(expectedLocation)) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          ScopedNames.text(name) + " was changed by another statement of the session",
          "Try again.");
    }
    transaction.setRelations(
        pin(relation),
        relation.toBuilder().setStaged(record).setAltered(relation.getAltered() || alters));
  }

  void rename(List<String> from, List<String> to) {
    if (ScopedNames.isTemporary(from) != ScopedNames.isTemporary(to)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a rename cannot make a temporary table permanent, or a permanent table temporary",
          "Copy the rows with CREATE TABLE … AS.");
    }
    Relation relation = require(from);
    requireUnused(to);
    privileges.requireUnaffected(from);
    privileges.requireUnaffected(to);
    transaction.setRelations(pin(relation), relation.toBuilder().clearName().addAllName(to));
  }

  void drop(List<String> name, String uuid, boolean purge) {
    Relation relation = require(name);
    if (!relation.getStaged().getUuid().equals(uuid)) {
      throw missing(name);
    }
    privileges.requireUnaffected(name);
    int index = pin(relation);
    if (relation.hasBase()) {
      transaction.setRelations(index, relation.toBuilder().clearName().setPurge(purge));
    } else {
      transaction.removeRelations(index);
      discarded.addRelation(relation.getStaged());
    }
  }

  private Relation require(List<String> name) {
    Relation relation = find(name);
    if (relation == null) {
      throw missing(name);
    }
    return relation;
  }

  private void requireUnused(List<String> name) {
    NameValidator.check("table", name.getLast());
    requireNamespace(ScopedNames.parent(name));
    if (find(name) != null) {
      throw exists(name);
    }
  }

  private void requireNamespace(List<String> levels) {
    if (!hasNamespace(levels)) {
      throw new WeirException(
          ErrorCode.NAMESPACE_NOT_FOUND,
          "namespace " + ScopedNames.text(levels) + " does not exist",
          "Create it with CREATE NAMESPACE.");
    }
  }

  private static WeirException exists(List<String> name) {
    return new WeirException(
        ErrorCode.ALREADY_EXISTS,
        ScopedNames.text(name) + " already exists",
        "Choose another name.");
  }

  private static WeirException missing(List<String> name) {
    return new WeirException(
        ErrorCode.TABLE_NOT_FOUND,
        "the table or view " + ScopedNames.text(name) + " does not exist",
        "Run SHOW TABLES to list the available tables.");
  }
}
