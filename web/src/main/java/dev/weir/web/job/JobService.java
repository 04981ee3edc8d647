package dev.weir.web.job;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.Caller;
import dev.weir.queue.Job;
import dev.weir.queue.JobFilter;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import dev.weir.web.api.JobAnswer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A principal's jobs; for an administrator, everybody's. Thread-safe. */
public final class JobService {
  private final JobQueue queue;
  private final OutputGuard guard;

  public JobService(JobQueue queue, OutputGuard guard) {
    this.guard = guard;
    this.queue = queue;
  }

  /**
   * Jobs, newest first.
   *
   * @param state null: any
   */
  public List<JobAnswer> list(Caller caller, @Nullable JobState state, int limit) {
    String principal = caller.admin() ? null : caller.id();
    OutputGuard.Check check = guard.forViewer(caller);
    return queue.list(new JobFilter(caller.tenant(), principal, state, limit)).stream()
        .map(job -> JobAnswer.of(job, JobOutputs.error(job, check)))
        .toList();
  }

  /**
   * One job.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, also when it is somebody else's
   */
  public JobAnswer read(Caller caller, String id) {
    return answer(caller, require(caller, id));
  }

  /**
   * Asks a job to stop, unless it has ended.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public JobAnswer cancel(Caller caller, String id) {
    Job job = require(caller, id);
    return answer(caller, queue.cancel(job.id()).orElse(job));
  }

  /**
   * Has a job that failed or was cancelled done again.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; BAD_REQUEST when it is neither
   */
  public JobAnswer retry(Caller caller, String id) {
    Job job = require(caller, id);
    if (job.state() != JobState.FAILED && job.state() != JobState.CANCELLED) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The job " + id + " is " + job.state() + ".",
          "Only one that is FAILED or CANCELLED can be tried again.");
    }
    return answer(caller, queue.retry(job.id()).orElse(job));
  }

  private JobAnswer answer(Caller caller, Job job) {
    return JobAnswer.of(job, JobOutputs.error(job, guard.forViewer(caller)));
  }

  /**
   * The job with all that it has stored, which the caller must not return unchecked.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, also for a job of another user
   */
  public Job require(Caller caller, String id) {
    return queue
        .find(id)
        .filter(job -> job.tenant().equals(caller.tenant()))
        .filter(job -> caller.isAdminOr(job.principalId()))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "There is no job '" + id.substring(0, Math.min(100, id.length())) + "'.",
                    "GET /api/v1/jobs lists them; they are forgotten a week after their end."));
  }
}
