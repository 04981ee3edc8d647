package dev.weir.queue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/** Serializes job failures for storage, and builds the failure for a job whose worker was lost. */
public final class JobFailures {
  // Ignores unknown fields, which a newer version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private JobFailures() {}

  /** Serializes a failure as JSON, with the fields of the error plus {@code access}. */
  public static String write(ErrorBody.Detail failure, @Nullable OutputAccess access) {
    return JSON.<ObjectNode>valueToTree(failure).set("access", JSON.valueToTree(access)).toString();
  }

  /** Returns the permissions stored by {@link #write}, or null if there are none. */
  public static @Nullable OutputAccess readAccess(@Nullable String json) {
    JsonNode access = json == null ? null : InternalJson.readTree(JSON, json).get("access");
    return access == null ? null : InternalJson.read(JSON, access, OutputAccess.class);
  }

  /** Deserializes the error stored by {@link #write}. Returns null for null. */
  public static ErrorBody.@Nullable Detail read(@Nullable String json) {
    return json == null ? null : InternalJson.read(JSON, json, ErrorBody.Detail.class);
  }

  /** Returns the error for a job whose worker was lost during the last attempt. */
  public static ErrorBody.Detail lostWorker(Job job) {
    return ErrorBody.of(
            new WeirException(
                ErrorCode.UNAVAILABLE,
                "The worker "
                    + job.worker()
                    + " was lost while running the job, at attempt "
                    + job.attempt()
                    + " of "
                    + job.attemptsMax()
                    + ". The job may have been partly completed.",
                "Check the worker's log and the data that the job changes, then restart"
                    + " the job with ./weir jobs retry "
                    + job.id()
                    + "."),
            null)
        .error();
  }
}
