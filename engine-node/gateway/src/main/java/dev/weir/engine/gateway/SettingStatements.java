package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.SettingCommand;
import dev.weir.engine.session.QueryContext;
import java.util.Set;

/** Runs the statements that change a setting of the session. Thread-safe. */
record SettingStatements(ClusterDefinitions definitions, ExplainThreads explainThreads) {
  /**
   * The kinds of client that keep a session, and can therefore apply USE CLUSTER to their later
   * statements.
   */
  private static final Set<Origin.Kind> SESSION_ORIGINS =
      Set.of(Origin.Kind.CLI, Origin.Kind.CONSOLE, Origin.Kind.FLIGHT_SQL);

  CommandOutput run(SettingCommand command, QueryContext context) {
    return switch (command) {
      case SettingCommand.UseCluster use -> useCluster(use, context);
      case SettingCommand.MaxThreads set -> {
        // The value is stored for the principal, not for the viewer's session.
        context.caller().requireNoViewer();
        explainThreads.put(context.caller(), set.maxThreads());
        yield CommandOutput.status("max_threads = " + set.maxThreads());
      }
    };
  }

  /**
   * Executes USE CLUSTER by validating the cluster name. The gateway has no sessions, so the client
   * must send the name with its later statements.
   */
  private CommandOutput useCluster(SettingCommand.UseCluster use, QueryContext context) {
    if (!SESSION_ORIGINS.contains(context.origin().kind())) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "USE CLUSTER needs a session, and this request has none",
          "Name the cluster in the field 'cluster' of the request, or in spec.computeClusterRef of the resource.");
    }
    return new CommandOutput().add(definitions.resolve(use.cluster()));
  }
}
