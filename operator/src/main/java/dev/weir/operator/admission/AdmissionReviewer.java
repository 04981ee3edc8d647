package dev.weir.operator.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.operator.apply.FailureMessages;
import dev.weir.operator.metrics.OperatorMetrics;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reviews admission requests for the webhook. Fails open: a resource that cannot be validated in
 * time is admitted with a warning, and reconciliation validates it later. Thread-safe.
 */
public final class AdmissionReviewer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AdmissionReviewer.class);

  /**
   * The timeout for validating one resource. It must be shorter than the five seconds that the API
   * server waits for the webhook.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  /** The metric label for requests of unknown kinds. */
  private static final String OTHER = "other";

  private final Function<AdmissionRequest, Verdict> checks;
  private final OperatorMetrics metrics;
  private final Duration timeout;
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();

  /** Creates a reviewer that counts its outcomes in {@code metrics}. */
  public AdmissionReviewer(SpecValidator checks, OperatorMetrics metrics) {
    this(checks::check, metrics, TIMEOUT);
  }

  /**
   * @param timeout the timeout of one check; shorter than the API server's timeout
   */
  AdmissionReviewer(
      Function<AdmissionRequest, Verdict> checks, OperatorMetrics metrics, Duration timeout) {
    this.checks = checks;
    this.metrics = metrics;
    this.timeout = timeout;
  }

  /** Returns the response to a request within the timeout. */
  ObjectNode review(AdmissionRequest request) {
    Verdict verdict = request.changesSpec() ? check(request) : Verdict.ALLOWED;
    metrics.recordAdmission(
        request.kind() == null ? OTHER : request.kind().text(),
        verdict.outcome().name().toLowerCase(Locale.ROOT));
    return AdmissionReviewResponse.of(request.uid(), verdict);
  }

  private Verdict check(AdmissionRequest request) {
    Future<Verdict> check = workers.submit(() -> checks.apply(request));
    try {
      return check.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return Verdict.unchecked("validation timed out after " + timeout.toSeconds() + " seconds");
    } catch (ExecutionException e) {
      Exception failure = e.getCause() instanceof Exception cause ? cause : e;
      LOG.warn("admission check failed kind={} error={}", request.kind(), failure.toString());
      return Verdict.unchecked(FailureMessages.text(failure));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Verdict.unchecked("the operator is stopping");
    } finally {
      check.cancel(true);
    }
  }

  /** Cancels running checks. */
  @Override
  public void close() {
    workers.shutdownNow();
  }
}
