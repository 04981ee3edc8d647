package dev.weir.worker.run;

import dev.weir.contracts.error.WeirException;
import dev.weir.queue.Job;
import dev.weir.queue.JobEnd;
import dev.weir.queue.JobQueue;
import dev.weir.queue.QueueDepth;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import java.util.List;

/** What a worker tells Prometheus about jobs. Thread-safe. */
public final class JobMetrics {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double MILLIS_PER_SECOND = 1e3;

  private final Counter ended;
  private final Histogram seconds;

  /**
   * @param registry where they are shown; it can hold the metrics of one worker
   */
  public JobMetrics(CollectorRegistry registry, JobQueue queue) {
    ended =
        Counter.build("weir_jobs", "Attempts at jobs that this worker ended, by kind and end.")
            .labelNames("kind", "end")
            .register(registry);
    seconds =
        Histogram.build("weir_job_seconds", "How long an attempt at a job took.")
            .labelNames("kind")
            .buckets(.01, .1, 1, 10, 60, 600, 3_600)
            .register(registry);
    new Depth(queue).register(registry);
  }

  void ended(Job job, JobEnd end, long nanos) {
    String how =
        switch (end) {
          case JobEnd.Succeeded done -> "succeeded";
          case JobEnd.Failed failed -> "failed";
          case JobEnd.Deferred deferred -> "failed";
          case JobEnd.Cancelled cancelled -> "cancelled";
          case JobEnd.Released released -> "released";
        };
    ended.labels(job.kind(), how).inc();
    seconds.labels(job.kind()).observe(nanos / NANOS_PER_SECOND);
  }

  /** Asked when Prometheus asks; nothing while the queue does not answer. */
  private static final class Depth extends Collector {
    private final JobQueue queue;

    private Depth(JobQueue queue) {
      this.queue = queue;
    }

    @Override
    public List<MetricFamilySamples> collect() {
      QueueDepth depth;
      try {
        depth = queue.depth();
      } catch (WeirException unreachable) {
        return List.of();
      }
      return List.of(
          new GaugeMetricFamily(
              "weir_jobs_waiting", "Jobs of all that no worker has.", depth.waiting()),
          new GaugeMetricFamily("weir_jobs_running", "Jobs of all that run.", depth.running()),
          new GaugeMetricFamily(
              "weir_jobs_oldest_seconds",
              "For how long the first job that waits could have run.",
              depth.oldestMillis() / MILLIS_PER_SECOND));
    }
  }
}
