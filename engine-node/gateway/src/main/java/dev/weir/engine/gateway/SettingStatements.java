package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.SettingCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterDefinitions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Runs the statements that change a setting of the session. Thread-safe. */
record SettingStatements(
    ClusterDefinitions definitions, CommandRunner commands, ExplainThreads explainThreads) {
  /**
   * The kinds of client that keep a session, and can therefore apply USE CLUSTER to their later
   * statements.
   */
  private static final Set<Origin.Kind> SESSION_ORIGINS =
      Set.of(Origin.Kind.CLI, Origin.Kind.CONSOLE, Origin.Kind.FLIGHT_SQL, Origin.Kind.POSTGRES);

  CommandOutput run(SettingCommand command, QueryContext context, CommandRunner.Progress progress)
      throws InterruptedException {
    return switch (command) {
      case SettingCommand.UseNamespace use -> useNamespace(use.namespace(), context, progress);
      case SettingCommand.SetDialect set -> setDialect(set.dialect(), context);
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
    return new CommandOutput().add(definitions.authorize(context.caller(), use.cluster()));
  }

  /** Like {@link #useCluster}. The name matches exactly if it can, and otherwise ignoring case. */
  private CommandOutput useNamespace(
      String name, QueryContext context, CommandRunner.Progress progress)
      throws InterruptedException {
    Origin.Kind origin = context.origin().kind();
    if (origin != Origin.Kind.CLI && !origin.isDriver()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "USE needs a session with a default namespace, which only drivers and the CLI have",
          "Write table names as namespace.table, or set the field 'namespace' of the request.");
    }
    ShowCommand list = new ShowCommand.ShowList(ShowCommand.Subject.NAMESPACES);
    List<String> visible =
        Stream.concat(
                commands.run(list, context, progress).rows().stream()
                    .map(row -> String.valueOf(row.getFirst())),
                // Every session starts there, even without a privilege on it.
                Stream.of("default"))
            .toList();
    return visible.stream()
        .filter(visible.contains(name) ? name::equals : name::equalsIgnoreCase)
        .findFirst()
        .map(found -> new CommandOutput().add(found))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.NAMESPACE_NOT_FOUND,
                    "the namespace " + name + " does not exist",
                    "SHOW NAMESPACES lists the namespaces that you can use."));
  }

  private static CommandOutput setDialect(SqlDialect dialect, QueryContext context) {
    if (!context.origin().kind().isDriver()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "only the session of a PostgreSQL or Flight SQL client has a dialect",
          "For PostgreSQL's dialect, connect psql to the database postgres.");
    }
    return CommandOutput.status("dialect = " + dialect.settingValue());
  }
}
