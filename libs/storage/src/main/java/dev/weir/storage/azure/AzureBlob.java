package dev.weir.storage.azure;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpMethod;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.core.util.DateTimeRfc1123;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.BlockBlobItem;
import com.azure.storage.blob.options.BlockBlobCommitBlockListOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.options.BlockBlobStageBlockOptions;
import com.azure.storage.blob.specialized.BlockBlobClient;
import dev.weir.storage.ObjectChangedException;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import dev.weir.storage.remote.ContentMd5;
import dev.weir.storage.remote.MultipartUpload;
import dev.weir.storage.remote.ResumingInputStream;
import dev.weir.storage.remote.ResumingInputStream.Download;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The requests for one block blob. A written blob carries the ID of its put, so that a retry after
 * a lost response recognizes its own write. Azure discards the blocks of an unfinished upload after
 * a week. Thread-safe.
 */
final class AzureBlob {
  /** The metadata with which a directory of a hierarchical namespace appears as a blob. */
  static final String IS_DIRECTORY = "hdi_isfolder";

  private static final String PUT_ID = "weirputid";

  private final AzureCalls calls;
  private final String key;
  private final String name;

  AzureBlob(AzureCalls calls, String key, String name) {
    this.calls = calls;
    this.key = key;
    this.name = name;
  }

  Optional<ObjectInfo> head() throws IOException {
    return properties(null)
        .filter(headers -> !Boolean.parseBoolean(metadata(headers, IS_DIRECTORY)))
        .map(this::infoOf);
  }

  /** Returns whether the account has a hierarchical namespace; empty if the blob is missing. */
  Optional<Boolean> isInHierarchicalNamespace() throws IOException {
    return properties(null)
        .map(headers -> headers.get(HttpHeaderName.fromString("x-ms-resource-type")) != null);
  }

  private Optional<HttpHeaders> properties(@Nullable String etag) throws IOException {
    BlobRequestConditions version = new BlobRequestConditions().setIfMatch(quoted(etag));
    return calls.call(
        key,
        container ->
            Optional.of(
                in(container).getPropertiesWithResponse(version, null, Context.NONE).getHeaders()),
        error -> tolerate(error.isMissing(), Optional.empty(), error));
  }

  byte[] readRange(long offset, int length, @Nullable String etag) throws IOException {
    ObjectKeys.requireRange(offset, length);
    if (length == 0) {
      return properties(etag).map(_ -> new byte[0]).orElseThrow(() -> new NoSuchFileException(key));
    }
    return calls.call(
        key,
        container -> {
          try (InputStream body =
              get(container, offset + "-" + (offset + length - 1), etag).body()) {
            return body.readNBytes(length);
          }
        },
        error -> tolerate(error.isPastEnd(), new byte[0], error));
  }

  InputStream open(long offset, @Nullable String etag) throws IOException {
    ObjectKeys.requireRange(offset, 0);
    return new ResumingInputStream(this::download, offset, etag);
  }

  private Download download(long offset, @Nullable String etag) throws IOException {
    return calls.call(
        key,
        container -> get(container, offset == 0 ? null : offset + "-", etag),
        error -> tolerate(error.isPastEnd(), Download.empty(), error));
  }

  /** Streams one response. The SDK's own stream sends a request for each block, and buffers it. */
  private Download get(
      BlobContainerClient container, @Nullable String range, @Nullable String etag) {
    HttpRequest request =
        new HttpRequest(HttpMethod.GET, in(container).getBlobUrl())
            .setHeader(HttpHeaderName.CONTENT_LENGTH, "0") // The SDK's signer requires it.
            .setHeader(HttpHeaderName.IF_MATCH, quoted(etag))
            .setHeader(
                HttpHeaderName.fromString("x-ms-range"), range == null ? null : "bytes=" + range);
    HttpResponse response = container.getHttpPipeline().sendSync(request, Context.NONE);
    return new Download(
        response.getBodyAsBinaryData().toStream(),
        plainEtag(response.getHeaderValue(HttpHeaderName.ETAG)));
  }

  /** Deletes the blob, and returns whether it existed. */
  boolean delete() throws IOException {
    return calls.call(
        key,
        container -> {
          in(container).delete();
          return true;
        },
        error -> tolerate(error.isMissing(), false, error));
  }

  /** Returns the requests of one write. */
  MultipartUpload.Target<String> writer(PutCondition condition) {
    return new BlockWriter(condition);
  }

  private final class BlockWriter implements MultipartUpload.Target<String> {
    private final String putId = UUID.randomUUID().toString();
    private final PutCondition condition;

    BlockWriter(PutCondition condition) {
      this.condition = condition;
    }

    @Override
    public ObjectInfo put(byte[] content, int length) throws IOException {
      BlockBlobSimpleUploadOptions upload =
          new BlockBlobSimpleUploadOptions(body(content, length))
              .setContentMd5(ContentMd5.digest(content, length))
              .setMetadata(Map.of(PUT_ID, putId))
              .setRequestConditions(conditions());
      return publish(
          blob -> blob.uploadWithResponse(upload, null, Context.NONE).getValue(), length);
    }

    @Override
    public String uploadPart(int number, byte[] content, int length) throws IOException {
      // All writers of a blob share one set of block IDs, which must have equal lengths.
      String id =
          Base64.getEncoder()
              .encodeToString(String.format(Locale.ROOT, "%s-%05d", putId, number).getBytes(UTF_8));
      BlockBlobStageBlockOptions block =
          new BlockBlobStageBlockOptions(id, body(content, length))
              .setContentMd5(ContentMd5.digest(content, length));
      calls.call(key, container -> in(container).stageBlockWithResponse(block, null, Context.NONE));
      return id;
    }

    @Override
    public ObjectInfo complete(List<String> blocks, long size) throws IOException {
      BlockBlobCommitBlockListOptions commit =
          new BlockBlobCommitBlockListOptions(blocks)
              .setMetadata(Map.of(PUT_ID, putId))
              .setRequestConditions(conditions());
      return publish(
          blob -> blob.commitBlockListWithResponse(commit, null, Context.NONE).getValue(), size);
    }

    private BlobRequestConditions conditions() {
      return switch (condition.kind()) {
        case IF_ABSENT -> new BlobRequestConditions().setIfNoneMatch("*");
        case IF_MATCH -> new BlobRequestConditions().setIfMatch(quoted(condition.etag()));
        case NONE -> new BlobRequestConditions();
      };
    }

    private ObjectInfo publish(Function<BlockBlobClient, BlockBlobItem> write, long size)
        throws IOException {
      return calls.call(
          key,
          container -> {
            BlockBlobItem written = write.apply(in(container));
            return infoOf(size, written.getETag(), written.getLastModified());
          },
          this::recover);
    }

    /** Returns the blob if an earlier attempt wrote it; otherwise throws the error. */
    private ObjectInfo recover(AzureError error) throws IOException {
      // The write that makes a condition false also discards the blocks of this one.
      boolean overtaken =
          error.isConditionFalse() || error.isMissing() || error.code().equals("InvalidBlockList");
      if (!overtaken || condition.kind() == PutCondition.Kind.NONE) {
        throw error.toException(key);
      }
      return properties(null)
          .filter(headers -> putId.equals(metadata(headers, PUT_ID)))
          .map(AzureBlob.this::infoOf)
          .orElseThrow(() -> new PreconditionFailedException(key, condition));
    }
  }

  private BlockBlobClient in(BlobContainerClient container) {
    return container.getBlobClient(name).getBlockBlobClient();
  }

  private static BinaryData body(byte[] content, int length) {
    return BinaryData.fromByteBuffer(ByteBuffer.wrap(content, 0, length));
  }

  private static @Nullable String metadata(HttpHeaders headers, String name) {
    return headers.getValue(HttpHeaderName.fromString("x-ms-meta-" + name));
  }

  private ObjectInfo infoOf(HttpHeaders headers) {
    return infoOf(
        Long.parseLong(headers.getValue(HttpHeaderName.CONTENT_LENGTH)),
        headers.getValue(HttpHeaderName.ETAG),
        new DateTimeRfc1123(headers.getValue(HttpHeaderName.LAST_MODIFIED)).getDateTime());
  }

  private ObjectInfo infoOf(long size, String etag, OffsetDateTime modified) {
    return new ObjectInfo(key, size, plainEtag(etag), modified.toInstant().toEpochMilli());
  }

  static String plainEtag(@Nullable String etag) {
    return Objects.requireNonNullElse(etag, "").replace("\"", "");
  }

  private static @Nullable String quoted(@Nullable String etag) {
    return etag == null ? null : '"' + etag + '"';
  }

  /** Returns the result if the error is expected, and otherwise throws the error. */
  private <T> T tolerate(boolean expected, T result, AzureError error) throws IOException {
    if (expected) {
      return result;
    }
    throw error.isConditionFalse() ? new ObjectChangedException(key) : error.toException(key);
  }
}
