package dev.weir.storage.s3;

import static dev.weir.storage.StoreCapability.CONDITIONAL_WRITES;
import static dev.weir.storage.StoreCapability.MULTIPART_UPLOADS;

import dev.weir.storage.ObjectKeys;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StoreCapability;
import io.minio.HeadObjectResponse;
import io.minio.messages.Part;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what a bucket supports, by writing objects of one byte under reserved keys and deleting
 * them. A store that is unreachable or refuses even a plain put gets no verdict: the probe fails. A
 * capability counts as lacking only if two attempts in a row fail, because a single refusal may be
 * a key rotation or a lost response. Thread-safe.
 */
final class S3Probe {
  private static final String FENCED_FEATURES =
      "the checkpoints of PostgreSQL Streams need additional requests";

  private final S3Writer writer;
  private final String keyPrefix;
  private final Consumer<S3Key> cleanup;

  /**
   * The result of probing conditional writes.
   *
   * @param dialect the form in which the store enforces If-Match; null if it does not
   */
  record Conditions(StoreCapability capability, @Nullable ConditionDialect dialect) {}

  /**
   * @param cleanup deletes an object if it can
   */
  S3Probe(S3Writer writer, String keyPrefix, Consumer<S3Key> cleanup) {
    this.writer = writer;
    this.keyPrefix = keyPrefix;
    this.cleanup = cleanup;
  }

  /** Checks that a true precondition is accepted and that a false one is rejected. */
  Conditions conditionalWrites() throws IOException {
    Conditions first = tryConditionalWrites();
    return first.capability().findProblem().isEmpty() ? first : tryConditionalWrites();
  }

  private Conditions tryConditionalWrites() throws IOException {
    S3Key key = newKey();
    try {
      String etag = putPlainly(key);
      HeadObjectResponse head = writer.head(key);
      boolean google = head != null && head.headers().get(GoogleSigner.GENERATION) != null;
      return probe(key, etag, google ? ConditionDialect.GENERATION : ConditionDialect.STANDARD);
    } finally {
      cleanup.accept(key);
    }
  }

  private Conditions probe(S3Key key, String etag, ConditionDialect first) throws IOException {
    boolean overwritten;
    try {
      overwritten = accepts(key, 1, PutCondition.IF_ABSENT, first);
    } catch (IOException failure) {
      // Data files are written with the standard header, but not with a generation.
      return lacking(
          "it rejects a put that must not overwrite (" + refusal(failure) + ")",
          first == ConditionDialect.STANDARD
              ? "tables cannot be written, and " + FENCED_FEATURES
              : FENCED_FEATURES);
    }
    if (!overwritten) {
      return probeIfMatch(key, etag, first);
    }
    // The store may still enforce If-Match, which is safer than a comparison by the client.
    return new Conditions(
        lacking("it ignores If-None-Match", FENCED_FEATURES).capability(),
        probeIfMatch(key, putPlainly(key), first).dialect());
  }

  private Conditions probeIfMatch(S3Key key, String etag, ConditionDialect first)
      throws IOException {
    try {
      return tryIfMatch(key, PutCondition.ifMatch(etag), first);
    } catch (IOException failure) {
      return lacking("it rejects If-Match (" + refusal(failure) + ")", FENCED_FEATURES);
    }
  }

  /** Tries the unquoted form only if the standard one fails, and holds it to the same checks. */
  private Conditions tryIfMatch(S3Key key, PutCondition unchanged, ConditionDialect first)
      throws IOException {
    // The stale put reuses the resolved headers, so that the store rejects it and not the writer.
    ConditionDialect dialect = first;
    S3Writer.Precondition resolved = writer.resolve(key, unchanged, dialect);
    boolean accepted = accepts(key, 2, resolved);
    if (!accepted && dialect == ConditionDialect.STANDARD) {
      dialect = ConditionDialect.UNQUOTED;
      resolved = writer.resolve(key, unchanged, dialect);
      accepted = accepts(key, 2, resolved);
    }
    if (!accepted) {
      return lacking("it rejects If-Match with the current ETag", FENCED_FEATURES);
    }
    return accepts(key, 3, resolved)
        ? lacking("it ignores If-Match", FENCED_FEATURES)
        : new Conditions(StoreCapability.supported(CONDITIONAL_WRITES), dialect);
  }

  private boolean accepts(S3Key key, int content, PutCondition condition, ConditionDialect dialect)
      throws IOException {
    return accepts(key, content, writer.resolve(key, condition, dialect));
  }

  private boolean accepts(S3Key key, int content, S3Writer.Precondition precondition)
      throws IOException {
    try {
      writer.put(key, new byte[] {(byte) content}, 1, precondition);
      return true;
    } catch (PreconditionFailedException rejected) {
      return false;
    }
  }

  private static Conditions lacking(String cause, String effect) {
    return new Conditions(
        new StoreCapability(
            CONDITIONAL_WRITES,
            "the object store lacks conditional writes: " + cause + "; " + effect),
        null);
  }

  /** Returns the ETag. A failure is no verdict, because every store supports this request. */
  private String putPlainly(S3Key key) throws IOException {
    return writer.put(key, new byte[] {0}, 1, PutCondition.NONE).etag();
  }

  /** Uploads one part with the requests that write a large data file. */
  StoreCapability multipartUploads(int partBytes) throws IOException {
    StoreCapability first = tryMultipartUpload(partBytes);
    if (first.findProblem().isEmpty()) {
      return first;
    }
    S3Key control = newKey();
    try {
      putPlainly(control);
    } finally {
      cleanup.accept(control);
    }
    return tryMultipartUpload(partBytes);
  }

  private StoreCapability tryMultipartUpload(int partBytes) throws IOException {
    S3Key key = newKey();
    @Nullable S3Multipart upload = null;
    try {
      upload = writer.start(key);
      Part part = writer.uploadPart(upload, 1, new byte[1], 1);
      writer.complete(upload, List.of(part), 1, PutCondition.IF_ABSENT);
      return StoreCapability.supported(MULTIPART_UPLOADS);
    } catch (IOException failure) {
      abort(upload, failure);
      return new StoreCapability(
          MULTIPART_UPLOADS,
          "the object store lacks multipart uploads (%s); loads, compaction, exports and backups fail for files above %d MiB"
              .formatted(refusal(failure), partBytes >> 20));
    } finally {
      if (upload != null) {
        cleanup.accept(key);
      }
    }
  }

  private void abort(@Nullable S3Multipart upload, IOException failure) {
    try {
      if (upload != null) {
        writer.abort(upload);
      }
    } catch (IOException second) {
      failure.addSuppressed(second);
    }
  }

  /**
   * Describes a refusal without the key or a request ID, so that repeated probes yield the same
   * status.
   *
   * @throws IOException the failure itself, unless the store refused the request
   */
  private static String refusal(IOException failure) throws IOException {
    if (failure instanceof AccessDeniedException) {
      return "access denied";
    }
    return S3Failures.describeRefusal(failure.getCause()).orElseThrow(() -> failure);
  }

  /** Returns a key of its own for each probe, because several processes may probe at once. */
  private S3Key newKey() {
    String key = ObjectKeys.RESERVED_SEGMENT + "/probe-" + UUID.randomUUID();
    return new S3Key(key, keyPrefix + key);
  }
}
