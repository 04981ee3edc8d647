package dev.weir.queue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/** Failures of jobs as they are stored, and the one that no worker is there to tell. Pure. */
public final class JobFailures {
  // A newer version may say more about a failure.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private JobFailures() {}

  /** A failure as JSON: the fields of the error, and {@code access}. */
  public static String write(ErrorBody.Detail failure, @Nullable OutputAccess access) {
    return JSON.<ObjectNode>valueToTree(failure).set("access", JSON.valueToTree(access)).toString();
  }

  /** The permissions behind a failure that {@link #write} made; null if it has none. */
  public static @Nullable OutputAccess readAccess(@Nullable String json) {
    try {
      return json == null
          ? null
          : JSON.treeToValue(JSON.readTree(json).get("access"), OutputAccess.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored failure is not JSON", e);
    }
  }

  /** What {@link #write} made; null of null. */
  public static ErrorBody.@Nullable Detail read(@Nullable String json) {
    try {
      return json == null ? null : JSON.readValue(json, ErrorBody.Detail.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored failure is not JSON", e);
    }
  }

  /** Why a job ends whose last attempt lost its worker. */
  public static ErrorBody.Detail lostWorker(Job job) {
    return ErrorBody.of(
            new WeirException(
                ErrorCode.UNAVAILABLE,
                "The worker "
                    + job.worker()
                    + " was lost while it did the job, at attempt "
                    + job.attempt()
                    + " of "
                    + job.attemptsMax()
                    + ". How much of it was done is not known.",
                "Look at the worker's log and at what the job was to change; then ./weir jobs retry "
                    + job.id()
                    + " begins it again."),
            null)
        .error();
  }
}
