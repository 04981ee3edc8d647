package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.ApiErrors;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.script.SqlScript;
import dev.weir.contracts.script.SqlScript.Statement;
import dev.weir.contracts.script.StatementSource;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
      "Separate statements with semicolons. They run in order until one fails."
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
          "Namespace for unqualified table names (default: the namespace named 'default').")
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
    String script = readScript();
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
        submitAll(client, script, statements);
      } else {
        run(client, script, statements);
      }
      return 0;
    } catch (WeirException failure) {
      Terminal.endProgress();
      Terminal.printFailure(failure, script, spec.commandLine());
      return 1;
    }
  }

  private void run(RestClient client, String script, List<Statement> statements)
      throws IOException {
    boolean printed = false;
    for (int i = 0; i < statements.size(); i++) {
      Statement each = statements.get(i);
      try {
        JsonNode status = execute(client, each.sql());
        if (QueryStatus.USE_CLUSTER_KIND.equals(status.path("statementKind").asText())) {
          continue;
        }
        System.out.print(printed ? format.separator() : "");
        printed = true;
        format.print(client, status.path("id").asText(), System.out);
        Terminal.printWarnings(status);
      } catch (WeirException failure) {
        throw inScript(failure, script, statements, i);
      }
    }
  }

  /**
   * Runs a statement to completion and returns its status. A USE CLUSTER statement selects the
   * compute cluster for the statements that follow.
   */
  private JsonNode execute(RestClient client, String sql) {
    JsonNode status = QueryWaiter.await(client, submit(client, sql, false));
    JsonNode error = status.path("error");
    if (!error.isMissingNode() && !error.isNull()) {
      throw ApiErrors.toException(error);
    }
    if (QueryStatus.USE_CLUSTER_KIND.equals(status.path("statementKind").asText())) {
      cluster =
          client
              .get("/api/v1/queries/" + status.path("id").asText() + "/rows")
              .at("/rows/0/0")
              .asText();
    }
    return status;
  }

  private void submitAll(RestClient client, String script, List<Statement> statements) {
    for (int i = 0; i < statements.size(); i++) {
      try {
        String sql = statements.get(i).sql();
        if (statements.get(i).selectsCluster()) {
          execute(client, sql);
        } else {
          System.out.println(submit(client, sql, true));
        }
      } catch (WeirException failure) {
        throw inScript(failure, script, statements, i);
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
      WeirException failure, String script, List<Statement> statements, int failed) {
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
    String stopped =
        "Statement %d of %d, at line %d%s, failed. %s"
            .formatted(
                failed + 1,
                statements.size(),
                start.line(),
                file == null || isStandardInput(file) ? "" : " of " + file,
                failed + 1 == statements.size()
                    ? "The earlier statements completed."
                    : failed == 0
                        ? "The later statements were not run."
                        : "The earlier statements completed; the later statements were "
                            + "not run.");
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

  private String submit(RestClient client, String sql, boolean background) {
    ObjectNode body = JsonMappers.EXACT_DECIMALS.createObjectNode();
    body.put("sql", sql);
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
    if (background) {
      body.put("async", true);
    }
    return client.post("/api/v1/queries", body).path("id").asText();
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
