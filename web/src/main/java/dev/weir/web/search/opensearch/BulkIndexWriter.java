package dev.weir.web.search.opensearch;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.web.search.SearchEntry;
import dev.weir.web.search.SearchObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.opensearch.client.opensearch._types.VersionType;
import org.opensearch.client.opensearch.core.BulkResponse;
import org.opensearch.client.opensearch.core.bulk.BulkOperation;
import org.opensearch.client.opensearch.core.bulk.BulkResponseItem;

/**
 * Writes objects to an index in bulk requests. Each document's external version is the time at
 * which its object was read, so stale data cannot overwrite newer data. Not thread-safe.
 */
final class BulkIndexWriter {
  private static final int OPERATIONS_PER_REQUEST = 2_000;

  /**
   * Maximum size of a bulk request: half of the 10 MiB that small instances of Amazon OpenSearch
   * Service accept.
   */
  private static final int REQUEST_BYTES_MAX = 5 << 20;

  /**
   * Upper bound on the size of an operation's action line, which holds its ID, version and version
   * type.
   */
  private static final int ACTION_BYTES = 200;

  /**
   * The document ID that {@link #probe} uses to test write access. No real document has this ID.
   */
  private static final String PROBE_ID = "probe";

  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final int CONFLICT = 409;

  private final OpenSearchConnection connection;
  private final String index;
  private final boolean alias;
  private final long version;
  private final List<BulkOperation> entries = new ArrayList<>();
  private final List<BulkOperation> objects = new ArrayList<>();
  private long bytes;
  private boolean superseded;

  /**
   * Creates a writer.
   *
   * @param alias whether {@code index} is an alias; prevents OpenSearch from auto-creating an index
   *     if the alias is missing
   * @param version time at which the objects are read, in milliseconds
   */
  BulkIndexWriter(OpenSearchConnection connection, String index, boolean alias, long version) {
    this.connection = connection;
    this.index = index;
    this.alias = alias;
    this.version = version;
  }

  /**
   * Indexes an object's search entries, or deletes the object from the index if it has none.
   *
   * @param before the number of its entries currently in the index
   * @return the new number of entries
   */
  int write(SearchObject object, int before) {
    String id = OpenSearchIds.of(object.key());
    List<SearchEntry> now = object.entries().get();
    for (int i = 0; i < now.size(); i++) {
      EntryDocument document = EntryDocument.of(now.get(i));
      reserve(sizeOf(document));
      entries.add(index(id + "-" + i, document));
    }
    for (int i = now.size(); i < before; i++) {
      reserve(0);
      entries.add(delete(id + "-" + i));
    }
    ObjectDocument document = new ObjectDocument(object.key(), object.stamp(), now.size());
    reserve(sizeOf(document));
    objects.add(now.isEmpty() ? delete(id) : index(id, document));
    return now.size();
  }

  /** Verifies that the index accepts writes, without changing any document. */
  void probe() {
    send(List.of(delete(PROBE_ID)));
  }

  /** Flushes the pending operations if another one would exceed the request limits. */
  private void reserve(int documentBytes) {
    int size = ACTION_BYTES + documentBytes;
    if (entries.size() + objects.size() >= OPERATIONS_PER_REQUEST
        || bytes + size > REQUEST_BYTES_MAX) {
      send();
    }
    bytes += size;
  }

  private static int sizeOf(Object document) {
    return InternalJson.writeBytes(JSON, document).length;
  }

  /**
   * Flushes pending operations and refreshes the index.
   *
   * @return false if another writer has stored a newer version of any document
   */
  boolean finish() {
    send();
    connection.write(client -> client.indices().refresh(refresh -> refresh.index(index)));
    return !superseded;
  }

  private void send() {
    // Write the search entries first. An object's marker document declares its entries complete, so
    // it must be written after them.
    send(entries);
    send(objects);
    entries.clear();
    objects.clear();
    bytes = 0;
  }

  private void send(List<BulkOperation> operations) {
    if (operations.isEmpty()) {
      return;
    }
    Optional<BulkResponse> response =
        connection.writeUnlessTooLarge(
            client ->
                client.bulk(bulk -> bulk.index(index).requireAlias(alias).operations(operations)));
    if (response.isEmpty()) {
      sendInHalves(operations);
      return;
    }
    for (BulkResponseItem item : response.get().items()) {
      if (item.status() == CONFLICT) {
        superseded = true;
      } else if (item.error() != null) {
        throw connection.unavailable(
            "rejected the request: " + item.error().type() + " (" + item.status() + ")");
      }
    }
  }

  private void sendInHalves(List<BulkOperation> operations) {
    if (operations.size() == 1) {
      throw connection.unavailable(
          "rejected a single document as too large (413); increase " + "http.max_content_length");
    }
    int half = operations.size() / 2;
    send(operations.subList(0, half));
    send(operations.subList(half, operations.size()));
  }

  private <T> BulkOperation index(String id, T document) {
    return BulkOperation.of(
        any ->
            any.index(
                index ->
                    index
                        .id(id)
                        .version(version)
                        .versionType(VersionType.ExternalGte)
                        .document(document)));
  }

  private BulkOperation delete(String id) {
    return BulkOperation.of(
        any ->
            any.delete(
                delete -> delete.id(id).version(version).versionType(VersionType.ExternalGte)));
  }
}
