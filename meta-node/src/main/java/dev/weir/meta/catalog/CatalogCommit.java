package dev.weir.meta.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.v1.DropRecord;
import dev.weir.meta.state.v1.NamespaceRecord;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;

/**
 * The net effect of a SQL transaction on the catalog: any number of created, changed, renamed and
 * dropped relations, committed as one log entry. Single-use and not thread-safe.
 */
public final class CatalogCommit {
  private final CatalogContext context;
  private final String userId;
  private final List<Change> changes = new ArrayList<>();
  private final List<List<String>> namespaces = new ArrayList<>();
  private final Set<List<String>> droppedNamespaces = new HashSet<>();
  private final Map<String, List<UnaryOperator<RoleRecord>>> roleChanges = new HashMap<>();
  private long catalogVersion;

  /**
   * The change of one relation. A name is the namespace's levels followed by the relation's name.
   *
   * @param from the present name; empty for a new relation
   * @param changedAt the log entry that last changed {@code from}
   * @param to the new name; empty to drop the relation
   * @param record the version to store or, for a dropped table, to retain
   * @param purge whether a dropped table's files are deleted instead of retained
   */
  public record Change(
      List<String> from, long changedAt, List<String> to, RelationRecord record, boolean purge) {}

  /**
   * @param userId the user who commits, and who may therefore undrop the dropped tables
   */
  public CatalogCommit(CatalogContext context, String userId) {
    this.context = context;
    this.userId = userId;
  }

  /** Returns an unused location for a new relation. */
  public static String newLocation(CatalogContext context, List<String> name) {
    return context.newLocation(identifier(name));
  }

  public void add(Change change) {
    changes.add(change);
  }

  /** Adds a namespace that does not exist yet. */
  public void addNamespace(List<String> levels) {
    namespaces.add(levels);
  }

  /**
   * Drops a namespace, before the new namespaces are created.
   *
   * @param version the log entry of the catalog version in which the changes leave it empty
   */
  public void dropNamespace(List<String> levels, long version) {
    droppedNamespaces.add(levels);
    catalogVersion = version;
  }

  /** Changes a role, after its grants have followed the renames and drops. */
  public void changeRole(String role, UnaryOperator<RoleRecord> change) {
    roleChanges.computeIfAbsent(role, none -> new ArrayList<>()).add(change);
  }

  /**
   * Commits the changes together with the mutations that {@code write} already has.
   *
   * @return false if a relation, namespace or role changed since it was read
   * @throws WeirException COMMIT_CONFLICT if a new name was taken or its namespace was dropped
   */
  public boolean commit(ConditionalWrite write) {
    try {
      if (!changes.isEmpty()
          || !namespaces.isEmpty()
          || !droppedNamespaces.isEmpty()
          || !roleChanges.isEmpty()) {
        plan(write.changesCatalog());
      }
      write.commit(context.log());
    } catch (CommitFailedException stale) {
      return false;
    } catch (RuntimeException failure) {
      // The catalog's classes wrap the failures of the log in Iceberg exceptions.
      throw !(failure instanceof WeirException) && failure.getCause() instanceof WeirException coded
          ? coded
          : failure;
    }
    if (changes.stream().anyMatch(Change::purge)) {
      context.purges().tableDropped();
    }
    return true;
  }

  private void planNamespaces(ConditionalWrite write) {
    if (!droppedNamespaces.isEmpty()) {
      // The log has no condition for "no other key below", so any catalog change means a retry.
      write.requireUnchanged(
          StateKeys.catalogVersion(context.tenant()), catalogVersion, CatalogCommit::stale);
    }
    droppedNamespaces.forEach(
        levels -> write.delete(StateKeys.namespace(context.tenant(), levels)));
    for (List<String> levels : namespaces) {
      byte[] key = StateKeys.namespace(context.tenant(), levels);
      requireParent(write, levels);
      if (!droppedNamespaces.contains(levels)) {
        write.requireAbsent(key, CatalogCommit::stale);
      }
      write.put(key, NamespaceRecord.getDefaultInstance());
    }
  }

  private void plan(ConditionalWrite write) {
    planNamespaces(write);
    // Mutations apply in order. All old names are deleted first, so that others can take them.
    Set<List<String>> vacated = new HashSet<>();
    for (Change change : changes) {
      if (!change.from().isEmpty()) {
        vacated.add(change.from());
        byte[] key = key(change.from());
        write.requireUnchanged(key, change.changedAt(), CatalogCommit::stale).delete(key);
      }
    }
    Map<List<String>, List<DropRecord.RoleGrant>> grants = moveGrants(write);
    for (Change change : changes) {
      if (change.to().isEmpty()) {
        drop(write, change, grants.getOrDefault(change.from(), List.of()));
        continue;
      }
      if (!vacated.contains(change.to())) {
        requireParent(write, change.to());
        write.requireAbsent(
            key(change.to()), () -> conflict("created a table or view named", change.to()));
      }
      write.put(
          key(change.to()),
          new CatalogPolicies(context)
              .withFormerNames(change.record(), change.from(), change.to()));
    }
  }

  private Map<List<String>, List<DropRecord.RoleGrant>> moveGrants(ConditionalWrite write) {
    Set<List<String>> dropped = new HashSet<>(droppedNamespaces);
    Map<List<String>, List<String>> renamed = new HashMap<>();
    for (Change change : changes) {
      if (change.to().isEmpty()) {
        dropped.add(change.from());
      } else if (!change.from().isEmpty() && !change.from().equals(change.to())) {
        renamed.put(change.from(), change.to());
      }
    }
    return dropped.isEmpty() && renamed.isEmpty() && roleChanges.isEmpty()
        ? Map.of()
        : BoundGrants.moveAll(write, context, dropped, renamed, roleChanges);
  }

  private void drop(ConditionalWrite write, Change change, List<DropRecord.RoleGrant> grants) {
    RelationRecord record = change.record();
    if (record.getView()) {
      DroppedViews.schedulePurge(write, context, record);
    } else if (change.purge()) {
      write.put(StateKeys.purge(record.getMetadataLocation()), record);
    } else {
      RetainedTables.retain(write, context, identifier(change.from()), record, userId, grants);
    }
  }

  private void requireParent(ConditionalWrite write, List<String> name) {
    List<String> parent = name.subList(0, name.size() - 1);
    if (!parent.isEmpty() && !namespaces.contains(parent)) {
      write.requirePresent(
          StateKeys.namespace(context.tenant(), parent),
          () -> conflict("dropped the namespace", parent));
    }
  }

  private byte[] key(List<String> name) {
    return CatalogKeys.relation(context.tenant(), identifier(name));
  }

  private static TableIdentifier identifier(List<String> name) {
    return TableIdentifier.of(name.toArray(String[]::new));
  }

  private static CommitFailedException stale() {
    return new CommitFailedException("The catalog was changed concurrently");
  }

  private static WeirException conflict(String action, List<String> name) {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        "another statement " + action + " " + String.join(".", name) + " during the transaction",
        "Nothing was committed. Run the transaction again from BEGIN.");
  }
}
