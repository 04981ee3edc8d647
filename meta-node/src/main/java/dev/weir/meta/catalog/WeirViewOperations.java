package dev.weir.meta.catalog;

import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchViewException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.view.BaseViewOperations;
import org.apache.iceberg.view.ViewMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Iceberg's view operations for one view. Commits work as in {@link WeirTableOperations}. Not
 * thread-safe.
 */
final class WeirViewOperations extends BaseViewOperations {
  private final CatalogContext context;
  private final TableIdentifier name;
  private @Nullable Versioned<RelationRecord> pointer;

  WeirViewOperations(CatalogContext context, TableIdentifier name) {
    this.context = context;
    this.name = name;
  }

  @Override
  protected void doRefresh() {
    Versioned<RelationRecord> found =
        context.read(view -> CatalogRecords.relation(view, context.tenant(), name));
    if (found == null || !found.value().getView()) {
      if (pointer != null) {
        pointer = null;
        throw new NoSuchViewException("View does not exist: %s", name);
      }
      disableRefresh();
      return;
    }
    pointer = found;
    refreshFromMetadataLocation(found.value().getMetadataLocation(), failure -> false, 0);
  }

  @Override
  protected void doCommit(@Nullable ViewMetadata base, ViewMetadata metadata) {
    LocationRule.check(context.root(), metadata.location(), metadata.properties());
    String location = writeNewMetadataIfRequired(metadata);
    boolean writtenHere = !location.equals(metadata.metadataFileLocation());
    ConditionalWrite write = context.write().changesCatalog();
    RelationPointer.move(write, context, name, pointer, RelationPointer.to(metadata, location));
    if (!writtenHere) {
      DroppedViews.cancelPurge(write, context, metadata.uuid());
    }
    try {
      if (write.commit(context.log()).replayed() && writtenHere) {
        io().deleteFile(location);
      }
    } catch (WeirException e) {
      throw IcebergFailures.cleanUpAfter(
          io(), IcebergFailures.toIceberg(e), writtenHere ? location : null);
    } catch (RuntimeException e) {
      throw IcebergFailures.cleanUpAfter(io(), e, writtenHere ? location : null);
    }
  }

  @Override
  protected String viewName() {
    return context.tenant() + "." + name;
  }

  @Override
  protected FileIO io() {
    return context.io();
  }
}
