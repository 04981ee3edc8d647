package dev.weir.storage.s3;

import dev.weir.storage.ObjectInfo;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import dev.weir.storage.remote.MultipartUpload;
import io.minio.messages.Part;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The S3 requests that write one object. */
final class S3UploadTarget implements MultipartUpload.Target<Part> {
  private final S3Writer writer;
  private final S3Key key;
  private final PutCondition condition;
  private @Nullable S3Multipart multipart;

  S3UploadTarget(S3Writer writer, S3Key key, PutCondition condition) {
    this.writer = writer;
    this.key = key;
    this.condition = condition;
  }

  @Override
  public ObjectInfo put(byte[] content, int length) throws IOException {
    return writer.put(key, content, length, condition);
  }

  @Override
  public void start() throws IOException {
    multipart = writer.start(key);
  }

  @Override
  public Part uploadPart(int number, byte[] content, int length) throws IOException {
    return writer.uploadPart(Objects.requireNonNull(multipart), number, content, length);
  }

  @Override
  public ObjectInfo complete(List<Part> parts, long size) throws IOException {
    // Some stores ignore the condition, and the upload may have taken hours.
    if (condition.kind() == PutCondition.Kind.IF_ABSENT && writer.head(key) != null) {
      throw new PreconditionFailedException(key.key(), condition);
    }
    return writer.complete(Objects.requireNonNull(multipart), parts, size, condition);
  }

  @Override
  public void abort() throws IOException {
    writer.abort(Objects.requireNonNull(multipart));
  }
}
