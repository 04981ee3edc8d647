package dev.weir.meta.catalog;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.task.Retries;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.NamespaceRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NamespaceNotEmptyException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.jspecify.annotations.Nullable;

/** Stores the namespaces of one tenant. Each change is one log entry. Thread-safe. */
public final class NamespaceStore {
  private static final RetryPolicy<Object> CONFLICTS = Retries.on(CommitFailedException.class, 5);

  private final CatalogContext context;

  public NamespaceStore(CatalogContext context) {
    this.context = context;
  }

  /**
   * Creates a namespace.
   *
   * @throws AlreadyExistsException if it already exists
   * @throws NoSuchNamespaceException if its parent does not exist
   */
  public void create(Namespace namespace, Map<String, String> properties) {
    byte[] key = CatalogKeys.namespace(context.tenant(), namespace);
    ConditionalWrite write =
        context
            .write()
            .changesCatalog()
            .requireAbsent(
                key, () -> new AlreadyExistsException("Namespace already exists: %s", namespace));
    if (namespace.length() > 1) {
      Namespace parent = Namespace.of(Arrays.copyOf(namespace.levels(), namespace.length() - 1));
      write.requirePresent(
          CatalogKeys.namespace(context.tenant(), parent),
          () -> new NoSuchNamespaceException("Namespace does not exist: %s", parent));
    }
    context.commit(
        write.put(key, NamespaceRecord.newBuilder().putAllProperties(properties).build()));
  }

  /**
   * Returns the properties of a namespace.
   *
   * @throws NoSuchNamespaceException if it does not exist
   */
  public Map<String, String> load(Namespace namespace) {
    return require(namespace).value().getPropertiesMap();
  }

  /**
   * Drops a namespace and returns whether it existed.
   *
   * @throws NamespaceNotEmptyException if it contains tables, views or namespaces
   */
  public boolean drop(Namespace namespace) {
    Versioned<NamespaceRecord> found = find(namespace);
    if (found == null) {
      return false;
    }
    byte[] key = CatalogKeys.namespace(context.tenant(), namespace);
    List<String> levels = List.of(namespace.levels());
    context.commit(
        BoundGrants.drop(context.write(), context, levels)
            .changesCatalog()
            .requireUnchanged(
                key,
                found.changedAt(),
                () ->
                    new CommitFailedException(
                        "Cannot drop: namespace %s was changed concurrently", namespace))
            .requireNoneBelow(
                StateKeys.relationsIn(context.tenant(), levels),
                () ->
                    new NamespaceNotEmptyException(
                        "Namespace %s is not empty: it contains tables or views", namespace))
            .requireNoneBelow(
                StateKeys.namespacesBelow(context.tenant(), levels),
                () ->
                    new NamespaceNotEmptyException(
                        "Namespace %s is not empty: it contains namespaces", namespace))
            .delete(key));
    return true;
  }

  /**
   * Sets and removes properties atomically.
   *
   * @return the keys in {@code removals} that existed
   * @throws NoSuchNamespaceException if the namespace does not exist
   */
  public Set<String> update(
      Namespace namespace, Map<String, String> updates, Set<String> removals) {
    return Retries.get(CONFLICTS, () -> updateOnce(namespace, updates, removals));
  }

  private Set<String> updateOnce(
      Namespace namespace, Map<String, String> updates, Set<String> removals) {
    Versioned<NamespaceRecord> found = require(namespace);
    NamespaceRecord.Builder next = found.value().toBuilder();
    removals.forEach(next::removeProperties);
    next.putAllProperties(updates);
    byte[] key = CatalogKeys.namespace(context.tenant(), namespace);
    context.commit(
        context
            .write()
            .changesCatalog()
            .requireUnchanged(
                key,
                found.changedAt(),
                () -> new CommitFailedException("Namespace %s was changed concurrently", namespace))
            .put(key, next.build()));
    return removals.stream().filter(found.value()::containsProperties).collect(Collectors.toSet());
  }

  private Versioned<NamespaceRecord> require(Namespace namespace) {
    Versioned<NamespaceRecord> found = find(namespace);
    if (found == null) {
      throw new NoSuchNamespaceException("Namespace does not exist: %s", namespace);
    }
    return found;
  }

  private @Nullable Versioned<NamespaceRecord> find(Namespace namespace) {
    return context.read(view -> CatalogRecords.namespace(view, context.tenant(), namespace));
  }
}
