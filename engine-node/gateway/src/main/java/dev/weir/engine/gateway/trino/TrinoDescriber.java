package dev.weir.engine.gateway.trino;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.statement.SessionDescription;
import dev.weir.engine.gateway.local.Explainer;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.NodeLostException;
import dev.weir.engine.trino.TrinoLostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Describes a query for a Trino cluster, which requires its coordinator. Thread-safe. */
public final class TrinoDescriber {
  /**
   * The clients that need the columns. Other origins only check a statement, and resume no cluster.
   */
  private static final Set<Origin.Kind> SQL_CLIENTS =
      Set.of(
          Origin.Kind.FLIGHT_SQL,
          Origin.Kind.POSTGRES,
          Origin.Kind.REST,
          Origin.Kind.MCP,
          Origin.Kind.PREVIEW,
          Origin.Kind.EXPORT);

  private final SessionOpener sessions;
  private final TrinoRunner trino;
  private final Function<String, Cluster> clusters;

  public TrinoDescriber(
      SessionOpener sessions, TrinoRunner trino, Function<String, Cluster> clusters) {
    this.sessions = sessions;
    this.trino = trino;
    this.clusters = clusters;
  }

  /**
   * Describes a query. If it is a check and Trino is not running, the description has no columns,
   * and only the query's syntax, tables and privileges have been checked.
   */
  public StatementDescription describe(
      QueryContext context, ClusterLimits limits, ParsedStatement statement) {
    Resolution resolution = sessions.resolve(context, statement);
    StatementDescription described = describe(context, limits, statement, resolution);
    return context.origin().kind() == Origin.Kind.DASHBOARD
        ? described.withTableRoles(trino.client().tableRoles(context, statement, resolution))
        : described;
  }

  private StatementDescription describe(
      QueryContext context,
      ClusterLimits limits,
      ParsedStatement statement,
      Resolution resolution) {
    ClusterDefinition definition = Objects.requireNonNull(limits.definition());
    int parameters = trino.client().check(context, statement, resolution);
    boolean check = !SQL_CLIENTS.contains(context.origin().kind());
    int lost = 0;
    Duration delay = Duration.ZERO;
    while (true) {
      Cluster cluster = clusters.apply(limits.name());
      try {
        Thread.sleep(delay);
        if (cluster.nodes().getAsInt() == 0) {
          if (check) {
            return withoutColumns(resolution, parameters);
          }
          awaitWorkers(cluster, context);
        }
        StatementDescription described =
            trino.client().describe(definition.getTrino(), context, statement, resolution);
        return Explainer.describe(statement, described);
      } catch (TrinoLostException e) {
        if (check) {
          return withoutColumns(resolution, parameters);
        }
        NodeLostException node = trino.lost(definition, e, false);
        lost += node.node() == null ? 0 : 1;
        node.requireRetryable(lost, false);
        delay = e.retryDelay();
      } catch (InterruptedException e) {
        throw WeirException.interrupted("the statement was interrupted", e);
      }
    }
  }

  /**
   * Waits in the queue, which resumes the cluster. The slot is released at once, because a client
   * may describe a query that is running and waiting for that client.
   */
  private static void awaitWorkers(Cluster cluster, QueryContext context)
      throws InterruptedException {
    cluster
        .admission()
        .acquire(
            context.caller().principal(),
            null,
            () -> Duration.between(Instant.now(), context.deadline()).toNanos())
        .close();
  }

  private static StatementDescription withoutColumns(Resolution resolution, int parameters) {
    return new StatementDescription(
        SessionDescription.KIND,
        List.of(),
        Collections.nCopies(parameters, "UNKNOWN"),
        resolution.pinned().stream().map(PinnedTable::name).toList(),
        null,
        StatementEffect.READ_ONLY);
  }
}
