package dev.weir.worker.run;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.database.content.ContentSummary;
import dev.weir.queue.Job;
import java.util.ArrayList;
import java.util.List;

/**
 * Resolves the user as whom a job runs, with that user's current privileges. A query or export runs
 * as its submitter, and a notebook or report as the users who defined it. Thread-safe.
 */
public final class JobAuthorResolver {
  private final UserDirectory users;
  private final OutputGuard guard;
  private final TeamContent teams;

  public JobAuthorResolver(MetaServiceBlockingStub meta) {
    this.users = new UserDirectory(meta);
    this.guard = new OutputGuard(meta);
    this.teams = new TeamContent(meta);
  }

  /**
   * Returns the user who submitted the job.
   *
   * @throws WeirException PERMISSION_DENIED if the user was dropped, UNAVAILABLE
   */
  public Caller load(JobRun run) {
    Job job = run.job();
    Caller user =
        users
            .findForJob(job.tenant(), job.principalId())
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.PERMISSION_DENIED,
                        "The job belongs to " + job.principal() + ", who is no longer a user.",
                        "Submit the job again as another user."));
    run.errorAccess(OutputAccess.personal(user));
    return user;
  }

  /**
   * Returns the identity under which a notebook or report runs: its author. With several authors,
   * only the privileges that they all have apply.
   *
   * @param referenced the dashboard or notebook that a report sends. Its authors limit the rows
   *     while they are users; see {@link #requireAuthors}. If it was changed after the report, they
   *     count as authors of the report
   * @throws WeirException PERMISSION_DENIED if an author was dropped or may no longer edit the
   *     object
   */
  public Caller load(JobRun run, ContentSummary content, List<ContentSummary> referenced) {
    teams.requireActive(content);
    List<Caller> authors = new ArrayList<>();
    for (String id : content.authorship().userIds()) {
      Caller author = author(content, id);
      if (!content.mayEdit(author)) {
        throw permissionDenied(content, id, "may no longer edit it");
      }
      authors.add(author);
    }
    List<String> earlier = new ArrayList<>();
    for (ContentSummary used : referenced) {
      if (used.authorship().epochMillis() > content.authorship().epochMillis()) {
        used.authorship().userIds().forEach(id -> authors.add(author(used, id)));
      } else {
        used.authorship().userIds().stream()
            .filter(id -> !content.authorship().userIds().contains(id))
            .flatMap(id -> users.findForJob(used.key().tenant(), id).stream())
            .filter(user -> !user.admin())
            .forEach(user -> earlier.add(user.id()));
      }
    }
    Caller caller =
        authors.stream().reduce(Caller::limitedBy).orElseThrow().withLimits(earlier).asUnattended();
    run.errorAccess(OutputAccess.personal(caller));
    return caller;
  }

  /**
   * Checks that no author of a report's dashboard or notebook was dropped, which lifts a limit.
   * Call it after {@link #load}, so that it also detects a concurrent drop.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public void requireAuthors(ContentSummary referenced) {
    referenced.authorship().userIds().forEach(id -> author(referenced, id));
  }

  /** Returns the directory used to look up users. */
  public UserDirectory users() {
    return users;
  }

  public TeamContent teams() {
    return teams;
  }

  /** Returns the guard that decides which outputs a recipient may receive. */
  public OutputGuard guard() {
    return guard;
  }

  private Caller author(ContentSummary changed, String id) {
    return users
        .findForJob(changed.key().tenant(), id)
        .orElseThrow(() -> permissionDenied(changed, id, "is no longer a user"));
  }

  private static WeirException permissionDenied(
      ContentSummary changed, String authorId, String reason) {
    String definition =
        switch (changed.key().kind()) {
          case REPORT -> "the content or recipients";
          case DASHBOARD -> "a query";
          default -> "the SQL";
        };
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "The "
            + changed.key().kind().label()
            + " '"
            + changed.key().slug()
            + "' was changed by "
            + Ids.name(authorId)
            + ", who "
            + reason
            + ".",
        "Review the changes, then edit "
            + definition
            + " of the "
            + changed.key().kind().label()
            + " to run it with your own permissions.");
  }
}
