package dev.weir.engine.task.wire;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.engine.v1.CodedWarning;
import dev.weir.contracts.engine.v1.Failure;
import dev.weir.contracts.engine.v1.Filter;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.engine.v1.Position;
import dev.weir.contracts.engine.v1.Queued;
import dev.weir.contracts.engine.v1.Task;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.v1.CallerMessage;
import dev.weir.engine.analyzer.resolve.PinnedRelations;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.QueueWait;
import dev.weir.engine.task.StatementTask;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * Converts a gateway's task to a protobuf message, and the message back to the parts that the node
 * needs. Stateless, but reads the clock.
 */
public final class TaskMessages {
  private TaskMessages() {}

  public static Task message(StatementTask task, @Nullable Neighbour peer) {
    Task.Builder message =
        builder(task.context(), task.cluster(), peer)
            .addAllRelations(PinnedRelations.of(task.resolution()))
            .setExplainThreads(task.explainThreads());
    String schemaRows = task.resolution().schemaRows();
    if (schemaRows != null) {
      message.setSchemaRows(schemaRows);
    }
    return message.build();
  }

  /** Returns the fields that queries and writes have in common. */
  static Task.Builder builder(
      QueryContext context, @Nullable ClusterDefinition cluster, @Nullable Neighbour peer) {
    QueryRequest request = context.request();
    Task.Builder message =
        Task.newBuilder()
            .setQueryId(context.queryId())
            .setCaller(message(context.caller()))
            .setSql(request.sql())
            .setBackground(context.isBackground())
            .addAllParameters(TaskValues.messages(request.parameters()))
            .setDefaultNamespace(context.defaultNamespace())
            .setTimeoutMillis(
                Math.max(1, Duration.between(Instant.now(), context.deadline()).toMillis()))
            .setTimeZone(request.timeZone().getId());
    request.filters().forEach(filter -> message.addFilters(message(filter)));
    if (request.asOf() != null) {
      message.setAsOfEpochMillis(request.asOf().toEpochMilli());
    }
    if (cluster != null) {
      message.setCluster(cluster);
    }
    if (peer != null) {
      message.setNeighbour(peer);
    }
    return message;
  }

  /**
   * Omits the users who limit the caller. The gateway applies their permissions to every relation
   * that it resolves, and the node finds a view's policies by a list of only the view's authors.
   */
  private static CallerMessage.Builder message(Caller caller) {
    return CallerMessages.encode(caller).toBuilder().clearLimitedBy();
  }

  private static Filter message(TableFilter filter) {
    return Filter.newBuilder()
        .setTable(filter.table())
        .setColumn(filter.column())
        .setOperator(filter.operator().name())
        .addAllValues(TaskValues.messages(filter.values()))
        .setReach(FilterReach.encode(filter.reach()))
        .build();
  }

  public static Queued message(QueueWait wait) {
    return Queued.newBuilder().setAwaited(wait.awaited()).setHint(wait.hint()).build();
  }

  public static QueueWait queueWait(Queued message) {
    return new QueueWait(message.getAwaited(), message.getHint());
  }

  /** Rebuilds the query context on the node, with the deadline computed from the node's clock. */
  public static QueryContext context(Task task) {
    return context(task, Origin.of(Origin.Kind.SYSTEM));
  }

  static QueryContext context(Task task, Origin origin) {
    QueryRequest request =
        QueryRequest.of(CallerMessages.decode(task.getCaller()), task.getSql(), origin)
            .withParameters(TaskValues.values(task.getParametersList()))
            .withFilters(task.getFiltersList().stream().map(TaskMessages::filter).toList())
            .withDefaultNamespace(task.getDefaultNamespace())
            .withAsOf(
                task.hasAsOfEpochMillis() ? Instant.ofEpochMilli(task.getAsOfEpochMillis()) : null)
            .withTimeoutMillis(task.getTimeoutMillis())
            .withoutCache()
            .withTimeZone(task.hasTimeZone() ? ZoneId.of(task.getTimeZone()) : ZoneOffset.UTC);
    Instant now = Instant.now();
    return new QueryContext(
        task.getQueryId(),
        request,
        now,
        now.plusMillis(task.getTimeoutMillis()),
        task.hasNeighbour() ? task.getNeighbour() : null);
  }

  private static TableFilter filter(Filter filter) {
    return new TableFilter(
        filter.getTable(),
        filter.getColumn(),
        TableFilter.Operator.valueOf(filter.getOperator()),
        TaskValues.values(filter.getValuesList()),
        FilterReach.decode(filter.getReach()));
  }

  public static Failure message(WeirException failure) {
    Failure.Builder message =
        Failure.newBuilder()
            .setCode(failure.code().name())
            .setMessage(String.valueOf(failure.getMessage()));
    if (failure.hint() != null) {
      message.setHint(failure.hint());
    }
    SourcePosition at = failure.position();
    if (at != null) {
      message.setPosition(
          Position.newBuilder().setLine(at.line()).setColumn(at.column()).setLength(at.length()));
    }
    return message.build();
  }

  public static WeirException failure(Failure message) {
    Position at = message.getPosition();
    return new WeirException(
        ErrorCode.valueOf(message.getCode()),
        message.getMessage(),
        message.hasHint() ? message.getHint() : null,
        message.hasPosition()
            ? new SourcePosition(at.getLine(), at.getColumn(), at.getLength())
            : null,
        null);
  }

  public static CodedWarning message(Warning warning) {
    return CodedWarning.newBuilder()
        .setCode(warning.code().name())
        .setMessage(warning.message())
        .build();
  }

  public static Warning warning(CodedWarning message) {
    return WarningCode.valueOf(message.getCode()).of(message.getMessage());
  }
}
