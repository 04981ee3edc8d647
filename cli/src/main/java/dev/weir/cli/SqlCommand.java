package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.script.SqlScript;
import dev.weir.contracts.script.SqlScript.Statement;
import dev.weir.contracts.script.StatementText;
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
      "Several are separated by semicolons. They run in order, up to the first that fails."
    },
    preprocessor = SqlCommand.CommentsFirst.class,
    footer = {
      "",
      "Several results follow one another:",
      "  table, csv   with an empty line between them, each with its own header",
      "  json         without a separator: every row is an object on a line of its own",
      "  arrow        as one IPC stream each",
      "",
      "  ./weir sql \"SELECT count(*) FROM flights\"",
      "  ./weir sql --format csv -f report.sql > report.csv",
      "  ./weir sql --export flights.parquet \"SELECT * FROM flights\"",
      "  ./weir sql --async \"CREATE TABLE years AS SELECT * FROM flights\"",
      "  echo 'SHOW TABLES' | ./weir sql -f -"
    })
final class SqlCommand implements Callable<Integer> {
  private static final String STANDARD_INPUT = "-";

  @Mixin Target target;
  @Spec CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "STATEMENT",
      description = "The statements; - reads them from standard input.")
  @Nullable String statement;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Read the statements from a file; - is standard input.")
  @Nullable Path file;

  @Option(
      names = "--format",
      defaultValue = "table",
      description = "How rows are printed: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  ResultFormat format;

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "Where unqualified table names are looked up (default: default).")
  @Nullable String namespace;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "The ComputeCluster that runs the statements (default: the Warehouse's default). USE CLUSTER NAME changes it for the statements that follow.")
  @Nullable String cluster;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Stop each statement after so many seconds.")
  long timeoutSeconds;

  @Option(
      names = "--async",
      description =
          "Leave the statements to the workers and do not wait: prints the ids of their jobs.")
  boolean async;

  @Option(
      names = "--export",
      paramLabel = "FILE",
      description =
          "Write all rows of one query to FILE.csv, FILE.xlsx or FILE.parquet, however many they"
              + " are.")
  @Nullable Path export;

  @Override
  public Integer call() throws Exception {
    ApiClient client = target.client();
    String script = readScript();
    try {
      List<Statement> statements = SqlScript.split(script);
      if (statements.isEmpty()) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "There is no statement.",
            "For example: ./weir sql \"SHOW TABLES\"");
      }
      if (export != null) {
        if (async || statements.size() > 1) {
          throw new ParameterException(
              spec.commandLine(), "--export takes one query, and waits for its file.");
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

  private void run(ApiClient client, String script, List<Statement> statements) throws IOException {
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

  /** Runs a statement to completion and returns its status. Applies USE CLUSTER. */
  private JsonNode execute(ApiClient client, String sql) {
    JsonNode status = QueryWait.await(client, submit(client, sql, false));
    JsonNode error = status.path("error");
    if (!error.isMissingNode() && !error.isNull()) {
      throw ApiClient.failure(error);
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

  private void submitAll(ApiClient client, String script, List<Statement> statements) {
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
        Suggestions.adapt(
            "./weir jobs ls tells how they go, ./weir jobs result ID prints the rows of one.",
            spec.commandLine()));
  }

  /** The failure of a statement with its place in the script. */
  private WeirException inScript(
      WeirException failure, String script, List<Statement> statements, int failed) {
    Statement statement = statements.get(failed);
    StatementText whole = new StatementText(script);
    SourcePosition place = failure.position();
    if (place != null) {
      int offset = new StatementText(statement.sql()).offset(place);
      place = whole.position(statement.offset() + offset, place.length());
    }
    if (statements.size() == 1) {
      return new WeirException(
          failure.code(), failure.getMessage(), failure.hint(), place, failure);
    }
    SourcePosition start =
        whole.position(statement.offset(), statement.sql().lines().findFirst().orElse("").length());
    String stopped =
        "Statement %d of %d, at line %d%s, failed. %s"
            .formatted(
                failed + 1,
                statements.size(),
                start.line(),
                file == null || isStandardInput(file) ? "" : " of " + file,
                failed + 1 == statements.size()
                    ? "Those before it are done."
                    : failed == 0
                        ? "Those after it were not run."
                        : "Those before it are done, those after it were not run.");
    return new WeirException(
        failure.code(),
        failure.getMessage(),
        failure.hint() == null ? stopped : failure.hint() + "\n  " + stopped,
        place == null ? start : place,
        failure);
  }

  private String readScript() throws IOException {
    if (file != null && statement != null) {
      throw new ParameterException(
          spec.commandLine(), "Give the statements as an argument or with -f, not both.");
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
          "There is no readable file " + file + ".",
          "Check the path after -f.");
    }
    try {
      return Files.readString(file);
    } catch (CharacterCodingException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The file " + file + " is not text in UTF-8.",
          "Convert it, for example with iconv -f latin1 -t utf-8.",
          e);
    }
  }

  private static boolean isStandardInput(Path file) {
    return file.toString().equals(STANDARD_INPUT);
  }

  private String submit(ApiClient client, String sql, boolean background) {
    ObjectNode body = ApiClient.JSON.createObjectNode();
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
   * Lets a statement begin with a comment, which looks like an option. Only the first line is one,
   * so whatever has a second line is no option; a space before it changes no line and no error.
   */
  static final class CommentsFirst implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // the type that the library has
    public boolean preprocess(
        Stack<String> args, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
      args.replaceAll(arg -> arg.matches("(?s)--(.*\n.*|\\s.*|)") ? " " + arg : arg);
      return false;
    }
  }
}
