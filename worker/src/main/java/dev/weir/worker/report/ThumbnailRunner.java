package dev.weir.worker.report;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.report.thumbnail.ThumbnailRenderer;
import dev.weir.report.thumbnail.ThumbnailRequest;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobRun;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders a thumbnail with the permissions of the user who requested it. Thread-safe. */
public final class ThumbnailRunner implements JobHandler {
  private final ThumbnailRenderer renderer;
  private final UserDirectory users;

  public ThumbnailRunner(ThumbnailRenderer renderer, UserDirectory users) {
    this.renderer = renderer;
    this.users = users;
  }

  @Override
  public String kind() {
    return ThumbnailRequest.JOB_KIND;
  }

  @Override
  public @Nullable String run(JobRun run) throws InterruptedException {
    ThumbnailRequest request =
        InternalJson.read(JsonMappers.LENIENT, run.job().arguments(), ThumbnailRequest.class);
    Optional<Caller> viewer = users.findForJob(run.job().tenant(), request.viewerId());
    if (viewer.isPresent()) {
      var unused = renderer.render(viewer.get(), request);
    }
    return null;
  }
}
