package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.CommandSuggestions;
import dev.weir.cli.output.Terminal;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.script.SqlScript;
import dev.weir.contracts.script.SqlScript.Statement;
import dev.weir.contracts.script.StatementSource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code weir sql}. */
@Command(
    name = "sql",
    description = {
      "Run statements and print their results.",
      "Separate statements with semicolons. They run in order until one fails.",
      "A transaction that is still open at the end is rolled back. Without statements, the"
          + " command prompts for them."
    },
    preprocessor = SqlCommand.LeadingCommentPreprocessor.class,
    footer = {
      "",
      "Multiple results are printed in sequence:",
      "  table, csv   separated by an empty line, each with its own header",
      "  json         without a separator: every row is an object on a line of its own",
      "  arrow        as one IPC stream each",
      "",
      "  ./weir sql \"SELECT count(*) FROM flights\"",
      "  ./weir sql --format csv -f report.sql > report.csv",
      "  ./weir sql --export flights.parquet \"SELECT * FROM flights\"",
      "  ./weir sql --async \"INSERT INTO archive SELECT * FROM flights\"",
      "  echo 'SHOW TABLES' | ./weir sql -f -"
    })
final class SqlCommand implements Callable<Integer> {
  private static final String STANDARD_INPUT = "-";

  /** The statements that only change the session. Their results are not printed. */
  private static final Set<String> SILENT_KINDS =
      Set.of(
          QueryStatus.USE_CLUSTER_KIND,
          QueryStatus.USE_NAMESPACE_KIND,
          QueryStatus.BEGIN_KIND,
          QueryStatus.COMMIT_KIND,
          QueryStatus.ROLLBACK_KIND);

  @Mixin ServerOptions target;
  @Spec CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "STATEMENT",
      description = "SQL statements, or - to read them from standard input.")
  @Nullable String statement;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Read the statements from a file; - is standard input.")
  @Nullable Path file;

  @Option(
      names = "--format",
      defaultValue = "table",
      description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  ResultFormat format;

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description =
          "Namespace for unqualified table names (default: the namespace named 'default'). "
              + "USE NAME changes it for the statements that follow.")
  @Nullable String namespace;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "The ComputeCluster that runs the statements (default: the Warehouse's default). "
              + "USE CLUSTER NAME changes the cluster for the statements that follow.")
  @Nullable String cluster;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Timeout for each statement, in seconds.")
  long timeoutSeconds;

  @Option(
      names = "--async",
      description =
          "Submit the statements as background jobs and print the job IDs without " + "waiting.")
  boolean async;

  @Option(
      names = "--export",
      paramLabel = "FILE",
      description = "Export the full result of one query to FILE.csv, FILE.xlsx or FILE.parquet.")
  @Nullable Path export;

  @Override
  public Integer call() throws Exception {
    RestClient client = target.client();
    boolean typed = file == null && statement == null && Terminal.isInteractive();
    try (SqlSession session = new SqlSession(client, settings())) {
      if (typed && !async && export == null) {
        SqlShell shell =
            new SqlShell(
                session,
                script -> run(client, session, script, SqlScript.split(script)),
                spec.commandLine());
        boolean succeeded =
            shell.run(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
        return succeeded && !session.inTransaction() ? 0 : 1;
      }
      return runScript(client, session, readScript());
    }
  }

  private int runScript(RestClient client, SqlSession session, String script)
      throws IOException, InterruptedException {
    try {
      List<Statement> statements = SqlScript.split(script);
      if (statements.isEmpty()) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "No SQL statement was given.",
            "For example: ./weir sql \"SHOW TABLES\"");
      }
      if (export != null) {
        if (async || statements.size() > 1) {
          throw new ParameterException(
              spec.commandLine(),
              "--export requires exactly one query and cannot be combined with --async.");
        }
        new ResultExport(client, export).run(statements.getFirst().sql(), namespace, cluster);
      } else if (async) {
        submitAll(session, script, statements);
      } else {
        run(client, session, script, statements);
      }
      if (session.inTransaction()) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "The script ends inside a transaction.",
            "End the transaction with COMMIT or ROLLBACK in the same script.");
      }
      return 0;
    } catch (WeirException failure) {
      Terminal.endProgress();
      Terminal.printFailure(failure, script, spec.commandLine());
      return 1;
    }
  }

  private void run(RestClient client, SqlSession session, String script, List<Statement> statements)
      throws IOException {
    boolean printed = false;
    for (int i = 0; i < statements.size(); i++) {
      boolean inTransaction = session.inTransaction();
      try {
        JsonNode status = session.execute(statements.get(i).sql());
        if (!SILENT_KINDS.contains(status.path("statementKind").asText())) {
          System.out.print(printed ? format.separator() : "");
          printed = true;
          format.print(client, status.path("id").asText(), System.out);
        }
        Terminal.printWarnings(status);
      } catch (WeirException failure) {
        throw inScript(failure, script, statements, i, inTransaction);
      }
    }
  }

  private void submitAll(SqlSession session, String script, List<Statement> statements) {
    if (statements.stream().anyMatch(each -> SqlScript.needsSession(each.sql()))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "Background jobs cannot use transactions, temporary tables or PREPARE.",
          "No statement was submitted. Run the script without --async.");
    }
    for (int i = 0; i < statements.size(); i++) {
      try {
        String sql = statements.get(i).sql();
        if (statements.get(i).changesSession()) {
          session.execute(sql);
        } else {
          System.out.println(session.submitInBackground(sql));
        }
      } catch (WeirException failure) {
        throw inScript(failure, script, statements, i, false);
      }
    }
    System.err.println(
        CommandSuggestions.adapt(
            "Check the jobs with ./weir jobs ls, and print a job's rows with ./weir "
                + "jobs result ID.",
            spec.commandLine()));
  }

  /** Translates a statement's failure so that its position refers to the whole script. */
  private WeirException inScript(
      WeirException failure,
      String script,
      List<Statement> statements,
      int failed,
      boolean inTransaction) {
    Statement statement = statements.get(failed);
    StatementSource scriptText = new StatementSource(script);
    SourcePosition position = failure.position();
    if (position != null) {
      int offset = new StatementSource(statement.sql()).offset(position);
      position = scriptText.position(statement.offset() + offset, position.length());
    }
    if (statements.size() == 1) {
      return new WeirException(
          failure.code(), failure.getMessage(), failure.hint(), position, failure);
    }
    SourcePosition start =
        scriptText.position(
            statement.offset(), statement.sql().lines().findFirst().orElse("").length());
    String earlier =
        inTransaction
            ? "The statements before BEGIN completed"
            : "The earlier statements completed";
    String stopped =
        "Statement %d of %d, at line %d%s, failed. %s"
            .formatted(
                failed + 1,
                statements.size(),
                start.line(),
                file == null || isStandardInput(file) ? "" : " of " + file,
                failed + 1 == statements.size()
                    ? earlier + "."
                    : failed == 0
                        ? "The later statements were not run."
                        : earlier + "; the later statements were not run.");
    return new WeirException(
        failure.code(),
        failure.getMessage(),
        failure.hint() == null ? stopped : failure.hint() + "\n  " + stopped,
        position == null ? start : position,
        failure);
  }

  private String readScript() throws IOException {
    if (file != null && statement != null) {
      throw new ParameterException(
          spec.commandLine(), "Pass the statements as an argument or with -f, not both.");
    }
    if (file != null && !isStandardInput(file)) {
      return readFile(file);
    }
    if (statement != null && !statement.equals(STANDARD_INPUT)) {
      return statement;
    }
    if (Terminal.isInteractive()) {
      System.err.println("Type statements, then Ctrl-D:");
    }
    return new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
  }

  private static String readFile(Path file) throws IOException {
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "File " + file + " does not exist or is not readable.",
          "Check the path of the SQL file after -f.");
    }
    try {
      return Files.readString(file);
    } catch (CharacterCodingException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The file " + file + " is not valid UTF-8.",
          "Convert the SQL file to UTF-8, for example with iconv -f latin1 -t utf-8.",
          e);
    }
  }

  private static boolean isStandardInput(Path file) {
    return file.toString().equals(STANDARD_INPUT);
  }

  /** Returns the fields that are sent with every statement. */
  private ObjectNode settings() {
    ObjectNode body = JsonMappers.EXACT_DECIMALS.createObjectNode();

    body.put("origin", "CLI");
    if (cluster != null) {
      body.put("cluster", cluster);
    }
    if (namespace != null) {
      body.put("namespace", namespace);
    }
    if (timeoutSeconds > 0) {
      body.put("timeoutMillis", Math.multiplyExact(timeoutSeconds, 1_000));
    }
    return body;
  }

  /**
   * Allows a SQL argument to begin with a {@code --} comment, which picocli would otherwise parse
   * as an option. An argument is treated as SQL if it has a second line or whitespace after the
   * dashes. Such an argument is prefixed with a space, which does not change line numbers or
   * errors.
   */
  static final class LeadingCommentPreprocessor implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface requires Stack
    public boolean preprocess(
        Stack<String> args, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
      args.replaceAll(arg -> arg.matches("(?s)--(.*\n.*|\\s.*|)") ? " " + arg : arg);
      return false;
    }
  }
}
