package dev.weir.meta.rest;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.meta.v1.Privilege;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.ServiceUnavailableException;
import org.apache.iceberg.rest.RESTCatalogProperties;
import org.apache.iceberg.rest.requests.UpdateTableRequest;

/**
 * Orders another engine's write after the streamed rows that were acknowledged before it loaded the
 * table. The load waits for them. Refusing every commit that meets a backlog would starve writers
 * beside a continuous stream, and break clients that do not retry. Stateless.
 */
final class ExternalWriteOrder {
  private ExternalWriteOrder() {}

  /** Waits for the backlog if a write may follow. Returns whether to load the table again. */
  static boolean awaitBacklog(RestCall call, TableMetadata table) {
    if (isFromComponent(call.request())
        || isRefresh(call.request())
        || Stream.of(Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE)
            .noneMatch(privilege -> call.authorizer().has(privilege, call.relation()))) {
      return false;
    }
    try {
      return call.backlogs().await(call.authorizer().subject().tenant(), table.uuid());
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new ServiceUnavailableException(
          stopping, "The catalog is stopping: load the table again");
    }
  }

  /** Refuses to change stored rows while older rows, which could undo the change, are stalled. */
  static void check(RestCall call, UpdateTableRequest commit) {
    if (!isFromComponent(call.request())
        && changesStoredRows(commit.updates())
        && call.backlogs()
            .isStalled(
                call.authorizer().subject().tenant(),
                call.catalog().loadTable(commit.identifier()).uuid().toString())) {
      throw new CommitFailedException(
          "Earlier streamed rows are not applied yet, and could undo this commit: check SHOW BACKLOG FROM %s, and write again",
          commit.identifier());
    }
  }

  /** Gateways order their own writes. A client that imitates the header gains no access. */
  private static boolean isFromComponent(RestRequest request) {
    return request.header(ComponentToken.HTTP_HEADER) != null;
  }

  /**
   * Iceberg's Java client refreshes a table within each commit, and only then omits the parameter.
   * Waiting would put a conflicting commit of the stream into every write.
   */
  private static boolean isRefresh(RestRequest request) {
    return String.valueOf(request.header("X-Client-Version")).startsWith("Apache Iceberg")
        && !request.query().containsKey(RESTCatalogProperties.SNAPSHOTS_QUERY_PARAMETER);
  }

  private static boolean changesStoredRows(List<MetadataUpdate> updates) {
    List<String> operations =
        updates.stream()
            .filter(MetadataUpdate.AddSnapshot.class::isInstance)
            .map(
                update ->
                    String.valueOf(((MetadataUpdate.AddSnapshot) update).snapshot().operation()))
            .toList();
    return updates.stream()
            .anyMatch(
                update ->
                    update instanceof MetadataUpdate.SetSnapshotRef ref
                        && ref.name().equals(SnapshotRef.MAIN_BRANCH))
        && (operations.isEmpty()
            || !List.of(DataOperations.APPEND, DataOperations.REPLACE).containsAll(operations));
  }
}
