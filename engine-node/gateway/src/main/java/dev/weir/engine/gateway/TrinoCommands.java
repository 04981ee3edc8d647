package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules for commands on a Trino cluster. The query of an INSERT or CREATE TABLE AS runs in
 * Trino. Commands whose expressions DuckDB would evaluate are refused, because the same text can
 * have another value there. Stateless.
 */
final class TrinoCommands {
  private TrinoCommands() {}

  /**
   * Returns the command's query, or empty if it has none. The rest of the statement is replaced by
   * spaces, so that errors keep their positions.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if a Trino cluster cannot run the command
   */
  static Optional<String> query(
      Command command, QueryContext context, ClusterDefinitions definitions) {
    String sql = context.request().sql();
    String refused = refusal(command, context);
    if (refused != null) {
      throw unsupported(refused, context.request().cluster(), definitions);
    }
    return switch (command) {
      case DataCommand.Insert insert when insert.with() != null ->
          Optional.of(only(sql, insert.with().clause(), insert.query()));
      case DataCommand.Insert insert -> Optional.of(only(sql, insert.query()));
      case TableCommand.CreateTableAs create -> Optional.of(only(sql, create.query()));
      default -> Optional.empty();
    };
  }

  private static @Nullable String refusal(Command command, QueryContext context) {
    return switch (command) {
      case DataCommand.Insert insert when insert.conflict() != null -> "INSERT … ON CONFLICT";
      case DataCommand.Insert insert when insert.mapping() != DataCommand.Mapping.BY_POSITION ->
          "INSERT with BY NAME or DEFAULT VALUES";
      case DataCommand.Insert insert ->
          context.request().parameterRows() == null ? null : "INSERT for a batch of parameter rows";
      case DataCommand.Truncate truncate -> null;
      case DataCommand change -> change.kind();
      case TableCommand.CreateTableAs create ->
          create.withData() ? null : "CREATE TABLE … WITH NO DATA";
      case TableCommand.Optimize optimize -> optimize.kind();
      case TableCommand.CreateView view -> view.kind();
      case DynamicTableCommand.Create create -> create.kind();
      default -> null;
    };
  }

  /** Returns the error for work that needs a native cluster. */
  static WeirException unsupported(
      String work, @Nullable String cluster, ClusterDefinitions definitions) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        work
            + " cannot run on cluster "
            + cluster
            + ", which uses Trino's SQL dialect and only reads tables",
        "Use a native cluster, where DuckDB's dialect applies: "
            + String.join(", ", definitions.nativeNames())
            + ".");
  }

  private static String only(String sql, SqlSlice... slices) {
    StringBuilder text = new StringBuilder(sql.length());
    for (SqlSlice slice : slices) {
      while (text.length() < slice.offset()) {
        text.append(sql.charAt(text.length()) == '\n' ? '\n' : ' ');
      }
      text.append(slice.text());
    }
    return text.toString();
  }
}
