package dev.weir.web.job;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.database.identity.ContentKind;
import dev.weir.queue.Job;
import org.jspecify.annotations.Nullable;

/** Redacts the stored outputs of a job for a viewer, according to {@link OutputGuard}. */
public final class JobOutputs {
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
}
