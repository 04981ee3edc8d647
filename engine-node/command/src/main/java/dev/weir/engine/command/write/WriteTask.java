package dev.weir.engine.command.write;

import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * A write that is ready to be sent to a compute node.
 *
 * @param changes the streamed changes to apply; null to run the context's statement
 * @param isCompaction whether it changes no rows, may commit several times and is safe to repeat
 * @param replace for CREATE TABLE AS, whether the table exists and the caller may replace it
 * @param target the only table that the write may commit to, spelled as in the catalog if it exists
 * @param placementKey equal for all writes to the target and for queries that read only the target
 * @param uploads the files on this gateway that the write reads
 * @param catalogs the gateway's catalog, which serves the node's requests
 * @param access the gateway's privilege checks
 */
public record WriteTask(
    @Nullable ChangeSet changes,
    boolean isCompaction,
    boolean replace,
    QueryContext context,
    TableIdentifier target,
    String placementKey,
    List<Upload> uploads,
    CatalogProvider catalogs,
    TableAccess access) {

  /**
   * Returns whether the write belongs to automatic table maintenance. The background statements of
   * users have a write ID.
   */
  public boolean isMaintenance() {
    return context.isMaintenance();
  }
}
