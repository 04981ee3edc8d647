package dev.weir.storage.azure;

import com.azure.core.http.rest.PagedResponse;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobItemProperties;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.ListBlobsOptions;
import dev.weir.storage.ObjectInfo;
import java.util.List;
import java.util.Objects;

/**
 * A response of List Blobs. It may be short or empty without being the last.
 *
 * @param marker requests the next page; empty on the last
 */
record BlobPage(List<Entry> entries, String marker) {
  /** A blob or a directory, with its full name as the key. */
  record Entry(ObjectInfo blob, boolean directory) {}

  /** Requests one page. An empty string omits its parameter. */
  static BlobPage load(
      BlobContainerClient container, String prefix, String startFrom, String marker, int size) {
    ListBlobsOptions options =
        new ListBlobsOptions()
            .setDetails(new BlobListDetails().setRetrieveMetadata(true))
            .setMaxResultsPerPage(size)
            .setPrefix(prefix.isEmpty() ? null : prefix)
            .setStartFrom(startFrom.isEmpty() || !marker.isEmpty() ? null : startFrom);
    PagedResponse<BlobItem> page =
        container
            .listBlobs(options, marker.isEmpty() ? null : marker, null)
            .iterableByPage()
            .iterator()
            .next();
    return new BlobPage(
        page.getValue().stream().map(BlobPage::entryOf).toList(),
        Objects.requireNonNullElse(page.getContinuationToken(), ""));
  }

  private static Entry entryOf(BlobItem item) {
    BlobItemProperties properties = item.getProperties();
    return new Entry(
        new ObjectInfo(
            item.getName(),
            properties.getContentLength(),
            AzureBlob.plainEtag(properties.getETag()),
            properties.getLastModified().toInstant().toEpochMilli()),
        item.getMetadata() != null
            && Boolean.parseBoolean(item.getMetadata().get(AzureBlob.IS_DIRECTORY)));
  }
}
