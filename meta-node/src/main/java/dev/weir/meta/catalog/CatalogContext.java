package dev.weir.meta.catalog;

import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateView;
import java.util.UUID;
import java.util.function.Function;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of one tenant's catalog.
 *
 * @param tenant the tenant that owns the catalog
 * @param log the replicated log that stores the metadata pointers
 * @param io accesses the metadata files
 * @param metadata the cache of parsed metadata files
 * @param purges deletes the files of dropped tables
 * @param root base location of the tenant's tables, without a trailing slash
 * @param requestId idempotency key of this catalog's single write; null if each write is a separate
 *     request
 */
public record CatalogContext(
    String tenant,
    MetaLog log,
    FileIO io,
    MetadataCache metadata,
    TablePurger purges,
    String root,
    ConditionalWrite.@Nullable RequestId requestId) {
  private static final int SUFFIX_DIGITS = 8;

  /** Returns a context for one idempotent request, or for separate writes if {@code id} is null. */
  public CatalogContext forRequest(ConditionalWrite.@Nullable RequestId id) {
    return new CatalogContext(tenant, log, io, metadata, purges, root, id);
  }

  /** Returns the name of a tenant's directory in the warehouse. */
  public static String folderOf(String tenant) {
    return FolderNames.of(tenant);
  }

  ConditionalWrite write() {
    return requestId == null ? ConditionalWrite.of(tenant) : ConditionalWrite.of(tenant, requestId);
  }

  /**
   * Returns the location for a new table or view. The location has a random suffix: a renamed table
   * keeps its directory, and a new table that reuses the old name must get a different directory.
   */
  String newLocation(TableIdentifier name) {
    return folderOf(name) + "-" + UUID.randomUUID().toString().substring(0, SUFFIX_DIGITS);
  }

  /** Returns the location that {@link #newLocation} generates, without the random suffix. */
  public String folderOf(TableIdentifier name) {
    return folderOf(name.namespace()) + '/' + FolderNames.of(name.name());
  }

  /** Returns the parent location of a namespace's tables. */
  String folderOf(Namespace namespace) {
    StringBuilder location = new StringBuilder(root);
    for (String level : namespace.levels()) {
      location.append('/').append(FolderNames.of(level));
    }
    return location.toString();
  }

  /** Reads the state, and reports a failure as an Iceberg exception. */
  <T> T read(Function<StateView, T> query) {
    try {
      return log.read(query);
    } catch (WeirException e) {
      throw IcebergFailures.toIceberg(e);
    }
  }

  /** Commits a write, and reports a failure as an Iceberg exception. */
  void commit(ConditionalWrite write) {
    try {
      write.commit(log);
    } catch (WeirException e) {
      throw IcebergFailures.toIceberg(e);
    }
  }
}
