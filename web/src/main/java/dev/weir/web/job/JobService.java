package dev.weir.web.job;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.queue.Job;
import dev.weir.queue.JobFilter;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import dev.weir.web.api.job.JobResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists, cancels and retries jobs. Users access their own jobs, and administrators access all jobs.
 * Thread-safe.
 */
public final class JobService {
  private final JobQueue queue;
  private final OutputGuard guard;

  public JobService(JobQueue queue, OutputGuard guard) {
    this.guard = guard;
    this.queue = queue;
  }

  /**
   * Lists jobs, newest first.
   *
   * @param state the state to filter by; null for all states
   */
  public List<JobResponse> list(Caller caller, @Nullable JobState state, int limit) {
    String principal = caller.admin() ? null : caller.id();
    OutputGuard.Check check = guard.forViewer(caller);
    return queue.list(new JobFilter(caller.tenant(), principal, state, limit)).stream()
        .map(job -> toResponse(job, check, check))
        .toList();
  }

  /**
   * Returns a job.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if it does not exist or belongs to another user, or
   *     UNAVAILABLE
   */
  public JobResponse read(Caller caller, String id) {
    return toResponse(caller, require(caller, id));
  }

  /**
   * Requests cancellation of a job unless it has finished.
   *
   * @throws WeirException RESOURCE_NOT_FOUND or UNAVAILABLE
   */
  public JobResponse cancel(Caller caller, String id) {
    Job job = require(caller, id);
    return toResponse(caller, queue.cancel(job.id()).orElse(job));
  }

  /**
   * Requeues a failed or cancelled job.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, or BAD_REQUEST if the job is in another state
   */
  public JobResponse retry(Caller caller, String id) {
    Job job = require(caller, id);
    if (job.state() != JobState.FAILED && job.state() != JobState.CANCELLED) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The job " + id + " is " + job.state() + ".",
          "Only FAILED or CANCELLED jobs can be retried.");
    }
    return toResponse(caller, queue.retry(job.id()).orElse(job));
  }

  private JobResponse toResponse(Caller caller, Job job) {
    return toResponse(job, guard.forViewer(caller), guard.forFetch(caller));
  }

  private static JobResponse toResponse(
      Job job, OutputGuard.Check errors, OutputGuard.Check files) {
    return JobResponse.of(
        job, JobOutputs.error(job, errors), JobOutputs.redact(JobResponse.file(job), job, files));
  }

  /**
   * Returns a job with its unredacted outputs, which must not be sent to a client without an access
   * check.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if the job does not exist in the caller's tenant, or
   *     if it belongs to another user and the caller is not an administrator of the tenant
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
                    "List jobs with GET /api/v1/jobs. Jobs are deleted a week after "
                        + "they finish."));
  }
}
