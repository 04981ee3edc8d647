package dev.weir.web.job;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.database.ContentKind;
import dev.weir.queue.Job;
import org.jspecify.annotations.Nullable;

/** The stored outputs of a job, as {@link OutputGuard} lets one viewer see them. */
public final class JobOutputs {
  private JobOutputs() {}

  /** The error of the job; null if it has none. */
  public static ErrorBody.@Nullable Detail error(Job job, OutputGuard.Check check) {
    ErrorBody.Detail error = job.error();
    // An earlier version stored no permissions. Only its reports ran as other users.
    boolean own = job.errorAccess() == null && !job.kind().equals(ContentKind.REPORT.label());
    return error == null || own ? error : check.redact(error, job.errorAccess());
  }
}
