package dev.weir.web.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.BackgroundExport;
import dev.weir.contracts.query.ExportedFile;
import dev.weir.queue.Job;
import dev.weir.queue.JobState;
import org.jspecify.annotations.Nullable;

/**
 * Work that goes on without whoever asked for it.
 *
 * @param id sortable by time
 * @param kind {@code notebook}
 * @param subject what it is about, {@code Notebook default/by-hour}
 * @param principal whose rights it has
 * @param state where it is
 * @param stopping it is being cancelled
 * @param attempt how often it has been begun
 * @param attemptsMax how often it may be
 * @param percent of it that is done, 0 to 100; -1 when nobody knows
 * @param message what it does now; empty when there is nothing to say
 * @param file that an export has made; null before, and for other jobs
 * @param error why it failed, or the last attempt did
 * @param worker that does it, or did it last
 * @param createdEpochMillis when it was asked for
 * @param dueEpochMillis it starts no earlier
 * @param startedEpochMillis when the last attempt began
 * @param endedEpochMillis when it ended
 */
public record JobAnswer(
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

  /** A job that was just submitted. */
  public static JobAnswer of(Job job) {
    return of(job, null);
  }

  /** A job with its error as the viewer may see it. */
  public static JobAnswer of(Job job, ErrorBody.@Nullable Detail error) {
    return new JobAnswer(
        job.id(),
        job.kind(),
        job.subject(),
        job.principal(),
        job.state(),
        job.stopping(),
        job.attempt(),
        job.attemptsMax(),
        job.progress().percent(),
        // The last progress message of a finished job would read as if it had stopped early.
        job.state() == JobState.SUCCEEDED ? "" : job.progress().message(),
        file(job),
        error,
        job.worker(),
        job.createdEpochMillis(),
        job.dueEpochMillis(),
        job.startedEpochMillis(),
        job.endedEpochMillis());
  }

  private static @Nullable ExportedFile file(Job job) {
    try {
      return job.kind().equals(BackgroundExport.JOB_KIND) && job.result() != null
          ? JSON.readValue(job.result(), ExportedFile.class)
          : null;
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored file is not JSON", e);
    }
  }
}
