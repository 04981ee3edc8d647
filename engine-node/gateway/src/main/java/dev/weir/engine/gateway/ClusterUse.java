package dev.weir.engine.gateway;

import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.gateway.cluster.HealthCheck;
import dev.weir.engine.gateway.rewrite.StatementCache;
import dev.weir.engine.task.ClusterDefinitions;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Authorizes the clusters that a statement uses. Health checks and commands that need no cluster
 * pass, so a client without a grant can connect and select another cluster. Thread-safe.
 */
record ClusterUse(ClusterDefinitions definitions) {
  void authorize(QueryRequest request, StatementCache.Statement statement) {
    boolean usesCluster =
        switch (statement) {
          case StatementCache.QueryStatement query ->
              !request.useCache() || !HealthCheck.matches(query.parsed());
          case StatementCache.CommandStatement(Command command) -> {
            listAssigned(command)
                .filter(name -> !name.isEmpty())
                .forEach(name -> definitions.access().requireAssignable(request.caller(), name));
            yield command.descriptor().execution().isScheduled();
          }
        };
    if (usesCluster) {
      String unused = definitions.authorize(request);
    }
  }

  /** Lists the clusters on which a command makes later work run. */
  private static Stream<String> listAssigned(Command command) {
    return switch (command) {
      case DynamicTableCommand.Create create ->
          Stream.concat(
              Stream.ofNullable(create.cluster()), streamCluster(create.clauses().options()));
      case DynamicTableCommand.Alter alter -> Stream.ofNullable(alter.cluster());
      case TableCommand.CreateTable create -> streamCluster(create.clauses().options());
      case TableCommand.CreateTableAs create -> streamCluster(create.clauses().options());
      case TableCommand.SetOptions set -> streamCluster(set.options());
      case TableCommand.AlterIfExists alter -> listAssigned(alter.change());
      default -> Stream.empty();
    };
  }

  private static Stream<String> streamCluster(Map<String, String> options) {
    return Stream.ofNullable(options.get("stream_cluster"));
  }
}
