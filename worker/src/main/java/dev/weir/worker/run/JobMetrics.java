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

/** The Prometheus metrics of a worker's jobs. Thread-safe. */
public final class JobMetrics {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double MILLIS_PER_SECOND = 1e3;

  private final Counter ended;
  private final Histogram seconds;

  /**
   * Registers the metrics.
   *
   * @param registry the registry, which can hold the metrics of only one worker
   */
  public JobMetrics(CollectorRegistry registry, JobQueue queue) {
    ended =
        Counter.build("weir_jobs", "Job attempts finished by this worker, by job kind and outcome.")
            .labelNames("kind", "end")
            .register(registry);
    seconds =
        Histogram.build("weir_job_seconds", "Duration of job attempts in seconds.")
            .labelNames("kind")
            .buckets(.01, .1, 1, 10, 60, 600, 3_600)
            .register(registry);
    new QueueDepthCollector(queue).register(registry);
  }

  void ended(Job job, JobEnd end, long nanos) {
    String outcome =
        switch (end) {
          case JobEnd.Succeeded done -> "succeeded";
          case JobEnd.Failed failed -> "failed";
          case JobEnd.Deferred deferred -> "failed";
          case JobEnd.Cancelled cancelled -> "cancelled";
          case JobEnd.Released released -> "released";
        };
    ended.labels(job.kind(), outcome).inc();
    seconds.labels(job.kind()).observe(nanos / NANOS_PER_SECOND);
  }

  /** Reads the queue depth on each scrape. Reports no samples while the queue is unavailable. */
  private static final class QueueDepthCollector extends Collector {
    private final JobQueue queue;

    private QueueDepthCollector(JobQueue queue) {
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
              "weir_jobs_waiting",
              "Number of jobs waiting for a worker, across all workers.",
              depth.waiting()),
          new GaugeMetricFamily(
              "weir_jobs_running", "Number of running jobs, across all workers.", depth.running()),
          new GaugeMetricFamily(
              "weir_jobs_oldest_seconds",
              "Seconds for which the oldest waiting job has been ready to run.",
              depth.oldestMillis() / MILLIS_PER_SECOND));
    }
  }
}
