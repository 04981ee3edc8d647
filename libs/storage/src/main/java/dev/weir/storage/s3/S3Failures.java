package dev.weir.storage.s3;

import dev.weir.storage.DiskFullException;
import dev.weir.storage.StoreUnreachableException;
import io.minio.errors.ErrorResponseException;
import io.minio.errors.InsufficientDataException;
import io.minio.errors.ServerException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.cert.CertificateException;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Classifies and translates S3 error responses. */
final class S3Failures {
  private static final Set<String> FULL =
      Set.of(
          "XMinioStorageFull",
          "InsufficientStorage",
          "QuotaExceeded",
          "XMinioAdminBucketQuotaExceeded");

  /** Error codes that are transient, although some arrive with status 200 or 400. */
  private static final Set<String> PASSING =
      Set.of(
          "SlowDown",
          "RequestTimeout",
          "ConditionalRequestConflict",
          "OperationAborted",
          "InternalError",
          "ServiceUnavailable");

  private static final Set<String> EXPIRED = Set.of("ExpiredToken", "TokenRefreshRequired");

  private S3Failures() {}

  /**
   * Translates an SDK failure to the exceptions of {@code ObjectStore}.
   *
   * @param key the key of the failed request
   */
  static IOException translate(String key, Throwable failure) {
    if (failure instanceof ErrorResponseException answer) {
      return ofAnswer(key, answer);
    }
    if (failure instanceof IOException io) {
      return new StoreUnreachableException("the S3 server did not respond: " + io.getMessage(), io);
    }
    if (isPassing(failure)) {
      return new StoreUnreachableException(
          "the S3 server failed: " + failure.getMessage(), failure);
    }
    return new IOException("request for " + key + " failed: " + failure.getMessage(), failure);
  }

  /** Returns whether the failure is transient, so that a retry may succeed. */
  static boolean isPassing(Throwable failure) {
    if (failure instanceof ErrorResponseException answer) {
      int status = statusOf(answer);
      return status >= 500
          || status == 429
          || status == 408
          || PASSING.contains(codeOf(answer))
          || isExpired(answer);
    }
    return failure instanceof IOException
        || failure instanceof InsufficientDataException
        || (failure instanceof ServerException server && server.statusCode() >= 500);
  }

  /** Returns whether the server is unreachable or overloaded, so that only waiting helps. */
  static boolean isOutage(Throwable failure) {
    boolean full = failure instanceof ErrorResponseException response && isFull(response);
    boolean untrusted =
        failure instanceof SSLPeerUnverifiedException
            || failure.getCause() instanceof CertificateException;
    return isPassing(failure) && !isExpired(failure) && !full && !untrusted;
  }

  private static boolean isFull(ErrorResponseException response) {
    return FULL.contains(codeOf(response)) || statusOf(response) == 507;
  }

  /** Returns whether the credentials have expired, in which case new ones may be available. */
  static boolean isExpired(Throwable failure) {
    return failure instanceof ErrorResponseException answer && EXPIRED.contains(codeOf(answer));
  }

  /** Returns whether the server rejected the request because a precondition failed. */
  static boolean isPreconditionFailed(@Nullable Throwable failure) {
    return failure instanceof ErrorResponseException answer
        && (statusOf(answer) == 412 || hasCode(answer, "PreconditionFailed"));
  }

  /**
   * Returns whether the object or multipart upload does not exist. A missing bucket does not count.
   */
  static boolean isMissing(@Nullable Throwable failure) {
    return failure instanceof ErrorResponseException answer
        && statusOf(answer) == 404
        && !hasCode(answer, "NoSuchBucket");
  }

  /** Returns whether a read started at or past the end of the object. */
  static boolean isBehindEnd(@Nullable Throwable failure) {
    return failure instanceof ErrorResponseException answer
        && (statusOf(answer) == 416 || hasCode(answer, "InvalidRange"));
  }

  private static IOException ofAnswer(String key, ErrorResponseException answer) {
    String code = codeOf(answer);
    String said = code + ": " + answer.errorResponse().message();
    int status = statusOf(answer);
    if (isFull(answer)) {
      return new DiskFullException(
          "the S3 server has no space left for " + key, new IOException(said, answer));
    }
    if (isMissing(answer)) {
      IOException missing = new NoSuchFileException(key);
      missing.initCause(answer);
      return missing;
    }
    if (status == 403 || status == 401 || isExpired(answer)) {
      IOException denied = new AccessDeniedException(key, null, said);
      denied.initCause(answer);
      return denied;
    }
    String answered = "the S3 server returned " + status + " for " + key + ": " + said;
    return isPassing(answer)
        ? new StoreUnreachableException(answered, answer)
        : new IOException(answered, answer);
  }

  private static int statusOf(ErrorResponseException answer) {
    return answer.response() == null ? 0 : answer.response().code();
  }

  private static boolean hasCode(ErrorResponseException answer, String code) {
    return code.equals(codeOf(answer));
  }

  private static String codeOf(ErrorResponseException answer) {
    return String.valueOf(answer.errorResponse().code());
  }
}
