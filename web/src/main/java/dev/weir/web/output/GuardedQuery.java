package dev.weir.web.output;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.Consumer;

/** A query handle that rechecks the viewer's permissions on every read of its output. */
public record GuardedQuery(QueryHandle query, OutputGuard guard, Caller viewer)
    implements QueryHandle {
  /** Removes the error message and warnings from a status if the viewer may not see them. */
  public static QueryStatus redact(QueryStatus status, OutputGuard.Check check, Caller viewer) {
    boolean hasText = status.error() != null || !status.warnings().isEmpty();
    return !hasText || check.allows(status, viewer.id()) ? status : hidden(status);
  }

  private static QueryStatus hidden(QueryStatus status) {
    ErrorBody.Detail error = status.error();
    return status.withoutOutput(error == null ? null : OutputGuard.hidden(error));
  }

  private QueryStatus redact(QueryStatus status) {
    return redact(
        status,
        status.state().isFinal() ? guard.forFetch(viewer) : guard.forViewer(viewer),
        viewer);
  }

  @Override
  public String id() {
    return query.id();
  }

  @Override
  public QueryStatus status() {
    return redact(query.status());
  }

  @Override
  public QueryStatus await() throws InterruptedException {
    return redact(query.await());
  }

  @Override
  public QueryStatus await(Duration max) throws InterruptedException {
    return redact(query.await(max));
  }

  /**
   * Subscribes to status updates, redacted for the viewer. The permission check for the final
   * status runs on a separate thread, because it may block and status listeners must not.
   */
  @Override
  public Subscription follow(Consumer<QueryStatus> listener) {
    return query.follow(
        status -> {
          if (status.state().isFinal()) {
            Thread.ofVirtual()
                .name("query-guard")
                .start(() -> listener.accept(redactOrHide(status)));
          } else {
            listener.accept(status.withoutOutput(null));
          }
        });
  }

  private QueryStatus redactOrHide(QueryStatus status) {
    try {
      return redact(status);
    } catch (WeirException metaUnavailable) {
      return hidden(status);
    }
  }

  @Override
  public void cancel() {
    query.cancel();
  }

  @Override
  public void writeJsonRows(long offset, int rowsMax, OutputStream out) throws IOException {
    requireAccess();
    query.writeJsonRows(offset, rowsMax, out);
  }

  @Override
  public void writeArrow(OutputStream out) throws IOException {
    requireAccess();
    query.writeArrow(out);
  }

  private void requireAccess() {
    if (!guard.forFetch(viewer).allows(query.status(), viewer.id())) {
      throw OutputGuard.denied();
    }
  }
}
