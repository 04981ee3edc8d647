package dev.weir.worker.schedule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.ClusterAccess;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.activity.BillReader;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ContentName;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces scheduled runs to the gateway, which resumes their clusters in time. A run whose tables
 * and definition are unchanged since the previous run is not announced, because its results are
 * probably cached. Not thread-safe.
 */
final class RunAnnouncer {
  private static final Logger LOG = LoggerFactory.getLogger(RunAnnouncer.class);

  /** How early a run is announced; enough for the engine that starts slowest. */
  private static final Duration NOTICE = Duration.ofMinutes(1);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);

  /** Further runs wait for the next tick, so that a slow gateway does not delay the due jobs. */
  private static final long TICK_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /** The state that determines the results of a run. */
  private record Inputs(@Nullable String cluster, String resource, List<Long> snapshots) {}

  private final ContentRepository contents;
  private final SnapshotWatch snapshots;
  private final QueryGateway gateway;
  private final ClusterAccess access;
  private final BillReader bill;
  private final UserDirectory users;

  // Both maps are keyed by the ID of the scheduled object.
  private final Map<String, Integer> lastInputs = new HashMap<>();
  private final Map<String, Instant> nextChecks = new HashMap<>();

  private long tickNanos;

  RunAnnouncer(
      ContentRepository contents, BillReader bill, SnapshotWatch snapshots, QueryGateway gateway) {
    this.contents = contents;
    this.snapshots = snapshots;
    this.gateway = gateway;
    this.bill = bill;
    this.users = new UserDirectory(snapshots.stub());
    this.access = new WarehouseSettingsCache(snapshots.stub()).clusterAccess();
  }

  /** Starts a tick, and forgets all objects but those with the given IDs. */
  void beginTick(Set<String> ids) {
    tickNanos = 0;
    lastInputs.keySet().retainAll(ids);
    nextChecks.keySet().retainAll(ids);
  }

  /** Announces a run if it is near and will need its cluster. */
  void beforeRun(SchedulePlan plan, Instant due, Instant now) {
    Duration delay = Duration.between(now, due);
    if (delay.compareTo(NOTICE) > 0 || now.isBefore(nextChecks.getOrDefault(plan.id(), now))) {
      return;
    }
    if (tickNanos > TICK_NANOS_MAX) {
      return;
    }
    nextChecks.put(plan.id(), now.plus(CHECK_INTERVAL));
    attempt(
        plan,
        inputs -> {
          if (!Objects.equals(lastInputs.get(plan.id()), inputs.hashCode())
              && !isOverBudget(plan)) {
            gateway.expectQuery(authorize(plan, inputs.cluster()), delay);
          }
        });
  }

  private boolean isOverBudget(SchedulePlan plan) {
    String tenant = plan.key().tenant();
    List<String> authorIds =
        contents.find(plan.key()).orElseThrow().summary().authorship().userIds();
    return bill.blocksAny(
        tenant, authorIds.stream().flatMap(id -> users.find(tenant, id).stream()));
  }

  /** Returns the run's cluster, or throws if an author may not use it. Null is the default. */
  private @Nullable String authorize(SchedulePlan plan, @Nullable String cluster) {
    StoredContent scheduled = contents.find(plan.key()).orElseThrow();
    Caller authors =
        Caller.service(plan.key().tenant())
            .withLimits(scheduled.summary().authorship().userIds())
            .withLimits(findSource(scheduled).orElse(scheduled).summary().authorship().userIds());
    String selected = cluster == null ? access.findSubstitute(authors).orElse(null) : cluster;
    access.require(authors, Objects.requireNonNullElse(selected, ""));
    return selected;
  }

  /** Records the inputs of a run that was just submitted. */
  void afterSubmit(SchedulePlan plan) {
    lastInputs.remove(plan.id());
    if (tickNanos <= TICK_NANOS_MAX) {
      attempt(plan, inputs -> lastInputs.put(plan.id(), inputs.hashCode()));
    }
  }

  private void attempt(SchedulePlan plan, Consumer<Inputs> action) {
    long start = System.nanoTime();
    try {
      contents
          .find(plan.key())
          .flatMap(this::findSource)
          .map(source -> inputsOf(plan, source))
          .filter(inputs -> !inputs.snapshots().isEmpty())
          .ifPresent(action);
    } catch (RuntimeException e) {
      // The run reports the same failure, or resumes the cluster itself. A failure that escaped
      // would end the tick for all schedules.
      LOG.debug("cannot announce a scheduled run: object={}", plan.label(), e);
    } finally {
      tickNanos += System.nanoTime() - start;
    }
  }

  /** Returns the object that defines the queries: that of a report's reference, or the same. */
  private Optional<StoredContent> findSource(StoredContent scheduled) {
    if (scheduled.key().kind() != ContentKind.REPORT) {
      return Optional.of(scheduled);
    }
    ContentName name = ContentName.listIn(tree(scheduled)).stream().findFirst().orElse(null);
    return name == null
        ? Optional.of(scheduled)
        : new ContentReferences(contents)
            .find(Referrer.of(scheduled.summary()), name)
            .flatMap(summary -> contents.find(summary.key()));
  }

  private Inputs inputsOf(SchedulePlan plan, StoredContent source) {
    List<String> tables = source.summary().relations();
    return new Inputs(
        tree(source).at("/spec/computeClusterRef/name").textValue(),
        source.resource(),
        tables.isEmpty() ? List.of() : snapshots.loadSnapshots(plan, tables));
  }

  private static JsonNode tree(StoredContent stored) {
    return InternalJson.readTree(JsonMappers.LENIENT, stored.resource());
  }
}
