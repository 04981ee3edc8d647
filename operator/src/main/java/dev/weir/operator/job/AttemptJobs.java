package dev.weir.operator.job;

import dev.weir.apply.backup.AttemptHistory;
import dev.weir.crds.attempt.Attempt;
import dev.weir.crds.attempt.AttemptState;
import dev.weir.operator.apply.Drift;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.ObjectNames;
import dev.weir.operator.diagnosis.SpecPaths;
import dev.weir.operator.diagnosis.WorkloadDiagnosis;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Jobs of one resource, one for each attempt to take or restore a backup. A Job describes its
 * attempt in an annotation, so the history survives a restart of the operator and the loss of the
 * status. Jobs are read from the API server instead of a cache, and are named by their attempt's
 * number, so two attempts never run at once. Create one instance per reconcile; not thread-safe.
 */
public final class AttemptJobs {
  /** The polling interval while a Job is unfinished. Jobs are not watched. */
  public static final Duration POLL = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(AttemptJobs.class);
  private static final String ATTEMPT = "weir.dev/attempt";
  private static final String TEMPLATE_HASH = "weir.dev/template-hash";

  private final KubernetesClient client;
  private final HasMetadata owner;
  private final Labels labels;
  private final String component;

  /** The owner's Jobs by attempt number. */
  private final NavigableMap<Long, Job> jobs = new TreeMap<>();

  private long numberMax;
  private AttemptHistory history;
  private @Nullable JobState running;
  private boolean unfinished;

  private AttemptJobs(
      KubernetesClient client,
      HasMetadata owner,
      Labels labels,
      String component,
      AttemptHistory stored) {
    this.client = client;
    this.owner = owner;
    this.labels = labels;
    this.component = component;
    this.history = stored;
    this.numberMax = stored.lastNumber();
  }

  /**
   * Reads the Jobs of a resource, adds their results to its history, and deletes obsolete Jobs.
   *
   * @param component the component label, which is also the name of the pod's main container
   * @param stored the history in the resource's status
   */
  public static AttemptJobs sync(
      KubernetesClient client,
      HasMetadata owner,
      Labels labels,
      String component,
      AttemptHistory stored,
      Instant now) {
    AttemptJobs attempts = new AttemptJobs(client, owner, labels, component, stored);
    attempts.load();
    attempts.prune(stored);
    attempts.record(now);
    return attempts;
  }

  public AttemptHistory history() {
    return history;
  }

  /** Returns whether a Job has not finished, so that the owner must be reconciled again soon. */
  public boolean needsPolling() {
    return unfinished;
  }

  /**
   * Describes the running attempt for a status, with the cause if its pod cannot start.
   *
   * @param podPath the field with the pod's settings
   */
  public String progress(String podPath) {
    if (history.running().isEmpty()) {
      return "";
    }
    Job job = jobs.get(history.lastNumber());
    String name = "Job " + job.getMetadata().getName();
    if (running != null && running.hasStarted()) {
      return name + " is running";
    }
    return new WorkloadDiagnosis(client)
        .diagnose(job, new SpecPaths(component, podPath, null, "the Warehouse's spec.image"))
        .map(cause -> name + " cannot start: " + cause.message())
        .orElse(name + " is starting");
  }

  /**
   * Returns whether the running attempt has an outdated pod that has not started. Such a pod may
   * never start, for example because of a wrong image or node selector.
   */
  public boolean isSupersededBy(PodTemplateSpec template) {
    Job job = jobs.get(history.lastNumber());
    return running != null
        && !running.hasStarted()
        && job != null
        && !hash(template).equals(job.getMetadata().getAnnotations().get(TEMPLATE_HASH));
  }

  /**
   * Starts the next attempt, in place of the running one if there is one.
   *
   * @param location the location of the backups, for the status
   */
  public void start(PodTemplateSpec template, String location, Instant now) {
    history.running().map(attempt -> jobs.get(attempt.number())).ifPresent(this::delete);
    long number = ++numberMax;
    String name =
        ObjectNames.fit(
            owner.getMetadata().getName(), "-" + component + "-" + number, ObjectNames.LABEL_MAX);
    Attempt attempt =
        new Attempt(
            number,
            AttemptState.RUNNING,
            AttemptHistory.timestamp(now),
            owner.getMetadata().getGeneration(),
            location,
            name);
    LOG.info("starting a Job: namespace={} name={}", owner.getMetadata().getNamespace(), name);
    jobs.put(number, client.resource(job(attempt, template)).create());
    history = history.started(attempt);
    running = null;
    unfinished = true;
  }

  private Job job(Attempt attempt, PodTemplateSpec template) {
    return new JobBuilder()
        .withNewMetadata()
        .withName(attempt.job())
        .withNamespace(owner.getMetadata().getNamespace())
        .withLabels(labels.of(component))
        .addToAnnotations(ATTEMPT, Serialization.asJson(attempt))
        .addToAnnotations(TEMPLATE_HASH, hash(template))
        .addNewOwnerReference()
        .withApiVersion(owner.getApiVersion())
        .withKind(owner.getKind())
        .withName(owner.getMetadata().getName())
        .withUid(owner.getMetadata().getUid())
        .withController(true)
        .withBlockOwnerDeletion(true)
        .endOwnerReference()
        .endMetadata()
        .withNewSpec()
        // The operator retries, because a sidecar that keeps running hides a failure from the Job
        // controller.
        .withBackoffLimit(0)
        .withPodReplacementPolicy("Failed")
        .withTemplate(template)
        .endSpec()
        .build();
  }

  private void load() {
    List<Job> labeled =
        client
            .batch()
            .v1()
            .jobs()
            .inNamespace(owner.getMetadata().getNamespace())
            .withLabels(labels.of(component))
            .list()
            .getItems();
    for (Job job : labeled) {
      if (job.getMetadata().getAnnotations().containsKey(ATTEMPT)) {
        // The Jobs of a deleted resource with the same name occupy their names until collected.
        long number = attemptOf(job).number();
        numberMax = Math.max(numberMax, number);
        if (job.hasOwnerReferenceFor(owner)) {
          jobs.put(number, job);
        }
      }
    }
  }

  private void record(Instant now) {
    for (Job job : jobs.values()) {
      Attempt attempt = attemptOf(job);
      if (!history.hasResultOf(attempt)) {
        JobState state = stateOf(job);
        history = state.addTo(history.started(attempt), now);
        running = history.running().isPresent() ? state : null;
        unfinished |= !JobState.isFinished(job);
      }
    }
    if (history.running().isPresent() && !jobs.containsKey(history.lastNumber())) {
      history =
          history.interrupted(
              "Job " + history.running().get().job() + " was deleted before it finished",
              "It is retried.",
              now);
    }
  }

  /**
   * Deletes Jobs whose results are in the stored status, except the newest successful and the
   * newest failed one. Also deletes a Job that only a sidecar keeps running.
   */
  private void prune(AttemptHistory stored) {
    Set<Boolean> retained = new HashSet<>();
    for (Job job : jobs.descendingMap().values()) {
      if (!stored.hasResultOf(attemptOf(job))) {
        continue;
      }
      if (JobState.isFinished(job)) {
        if (!retained.add(JobState.isComplete(job))) {
          delete(job);
        }
      } else if (stateOf(job).isHeldBySidecar()) {
        delete(job);
      } else {
        unfinished = true;
      }
    }
  }

  private JobState stateOf(Job job) {
    List<Pod> pods =
        client
            .pods()
            .inNamespace(job.getMetadata().getNamespace())
            .withLabel("batch.kubernetes.io/controller-uid", job.getMetadata().getUid())
            .list()
            .getItems();
    return new JobState(job, pods.isEmpty() ? null : pods.getFirst(), component);
  }

  private void delete(Job job) {
    var unused =
        client.resource(job).withPropagationPolicy(DeletionPropagation.BACKGROUND).delete();
  }

  private static Attempt attemptOf(Job job) {
    return Serialization.unmarshal(job.getMetadata().getAnnotations().get(ATTEMPT), Attempt.class);
  }

  private static String hash(PodTemplateSpec template) {
    return Drift.hash(
        new PodTemplateBuilder().withNewMetadata().endMetadata().withTemplate(template).build());
  }
}
