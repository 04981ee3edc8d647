package dev.weir.storage.s3;

import io.minio.GetObjectArgs;
import io.minio.GetObjectResponse;
import io.minio.MinioAsyncClient;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Sends the read requests for a bucket. Thread-safe. */
final class S3Reader {
  private final MinioAsyncClient client;
  private final S3Calls calls;
  private final String bucket;

  S3Reader(MinioAsyncClient client, S3Calls calls, String bucket) {
    this.client = client;
    this.calls = calls;
    this.bucket = bucket;
  }

  byte[] readRange(S3Key key, long offset, int length) throws IOException {
    try {
      return calls.callRaw(
          () -> {
            try (InputStream in =
                S3Calls.await(client.getObject(get(key, offset).length((long) length).build()))) {
              return in.readNBytes(length);
            }
          });
    } catch (S3Calls.RequestFailedException failure) {
      if (S3Failures.isPastEnd(failure.getCause())) {
        return new byte[0];
      }
      throw S3Failures.translate(key.key(), failure.getCause());
    }
  }

  InputStream open(S3Key key, long offset) throws IOException {
    return new S3InputStream(this, key, offset);
  }

  /**
   * Requests the object from {@code offset}. Returns null if the offset is at or past the end.
   *
   * @param etag the required version; null for the current one
   */
  @Nullable GetObjectResponse request(S3Key key, long offset, @Nullable String etag)
      throws IOException {
    try {
      return calls.callRaw(
          () -> {
            GetObjectArgs.Builder args = get(key, offset);
            if (etag != null) {
              args = args.matchETag(etag);
            }
            return S3Calls.await(client.getObject(args.build()));
          });
    } catch (S3Calls.RequestFailedException failure) {
      if (S3Failures.isPastEnd(failure.getCause())) {
        return null;
      }
      if (S3Failures.isPreconditionFailed(failure.getCause())) {
        throw new IOException("object " + key.key() + " was replaced while it was being read");
      }
      throw S3Failures.translate(key.key(), failure.getCause());
    }
  }

  private GetObjectArgs.Builder get(S3Key key, long offset) {
    GetObjectArgs.Builder args = GetObjectArgs.builder().bucket(bucket).object(key.full());
    // S3 rejects a range starting at 0 for an empty object, so omit the range.
    return offset == 0 ? args : args.offset(offset);
  }
}
