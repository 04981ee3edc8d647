package dev.weir.web.api.job;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.job.BackgroundExport;
import dev.weir.contracts.job.ExportedFile;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.queue.Job;
import dev.weir.queue.JobState;
import org.jspecify.annotations.Nullable;

/**
 * The status of a background job.
 *
 * @param id job ID, sortable by creation time
 * @param kind the job kind, such as {@code notebook}
 * @param subject the job's target, such as {@code Notebook default/by-hour}
 * @param principal the user whose privileges the job runs with
 * @param stopping whether cancellation is in progress
 * @param attempt number of attempts started
 * @param attemptsMax maximum number of attempts
 * @param percent progress from 0 to 100, or -1 if unknown
 * @param message the current activity; may be empty
 * @param file the file produced by a finished export, otherwise null
 * @param error the failure of the job or of its last attempt
 * @param worker the worker that is running or last ran the job
 * @param dueEpochMillis earliest start time
 * @param startedEpochMillis start time of the last attempt
 */
public record JobResponse(
    String id,
    String kind,
    String subject,
    String principal,
    JobState state,
    boolean stopping,
    int attempt,
    int attemptsMax,
    double percent,
    String message,
    @Nullable ExportedFile file,
    ErrorBody.@Nullable Detail error,
    @Nullable String worker,
    long createdEpochMillis,
    long dueEpochMillis,
    @Nullable Long startedEpochMillis,
    @Nullable Long endedEpochMillis) {

  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  /**
   * Converts a job to a response that omits the job's error. Suitable for a job that was just
   * submitted.
   */
  public static JobResponse of(Job job) {
    return of(job, null, file(job));
  }

  /**
   * Converts a job to a response. {@code error} and {@code file} must already be redacted for the
   * user who receives the response.
   */
  public static JobResponse of(
      Job job, ErrorBody.@Nullable Detail error, @Nullable ExportedFile file) {
    return new JobResponse(
        job.id(),
        job.kind(),
        job.subject(),
        job.principal(),
        job.state(),
        job.stopping(),
        job.attempt(),
        job.attemptsMax(),
        job.progress().percent(),
        // Omit the last progress message of a finished job: it would suggest that work continues.
        job.state() == JobState.RUNNING ? job.progress().message() : "",
        file,
        error,
        job.worker(),
        job.createdEpochMillis(),
        job.dueEpochMillis(),
        job.startedEpochMillis(),
        job.endedEpochMillis());
  }

  /** Returns the file of a finished export, with its unredacted warnings. */
  public static @Nullable ExportedFile file(Job job) {
    return job.kind().equals(BackgroundExport.JOB_KIND) && job.result() != null
        ? InternalJson.read(JSON, job.result(), ExportedFile.class)
        : null;
  }
}
