package dev.weir.web.job;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.job.ExportedFile;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.database.identity.ContentKind;
import dev.weir.queue.Job;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Redacts the stored outputs of a job for a viewer, according to {@link OutputGuard}. */
public final class JobOutputs {
  /** The field {@link ExportedFile#ACCESS_FIELD} of an export's result. */
  private record ExportResult(@Nullable OutputAccess access) {}

  private JobOutputs() {}

  /** Returns the job's error, redacted if necessary, or null if there is none. */
  public static ErrorBody.@Nullable Detail error(Job job, OutputGuard.Check check) {
    ErrorBody.Detail error = job.error();
    // Jobs from older Weir versions do not record the permissions needed to see their error. Show
    // such an error unredacted, except for a report, which may have run with another user's
    // privileges.
    boolean own = job.errorAccess() == null && !job.kind().equals(ContentKind.REPORT.label());
    return error == null || own ? error : check.redact(error, job.errorAccess());
  }

  /** Removes the warnings from the file of an export if the viewer may not download it. */
  static @Nullable ExportedFile redact(
      @Nullable ExportedFile file, Job job, OutputGuard.Check check) {
    if (file == null || file.warnings().isEmpty()) {
      return file;
    }
    OutputAccess access =
        InternalJson.read(
                JsonMappers.LENIENT, Objects.requireNonNull(job.result()), ExportResult.class)
            .access();
    long ended = Objects.requireNonNullElse(job.endedEpochMillis(), 0L);
    return check.allows(access, job.principalId(), ended) ? file : file.withoutWarnings();
  }
}
