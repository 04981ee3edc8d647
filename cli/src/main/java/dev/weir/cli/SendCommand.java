package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.failsafe.RetryPolicy;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.ProgressFormatter;
import dev.weir.cli.output.Terminal;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.contracts.task.Retries;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code weir send}. */
@Command(
    name = "send",
    description = {
      "Stream upserts, updates and deletes into a table that has a primary key.",
      "",
      "The input has one JSON object per line. \"_op\": \"delete\" marks a delete. Rows are sent as"
          + " they arrive. The command stops at the first batch with an invalid row."
    },
    footer = {
      "",
      "  ./weir send orders changes.ndjson --wait",
      "  generate-orders | ./weir send sales.orders --channel generator",
      "  ./weir send orders large.ndjson --channel import-1 --resume"
    })
final class SendCommand implements Callable<Integer> {
  private static final int PRINTED_REJECTIONS_MAX = 100;
  private static final Pattern ROW = Pattern.compile("row ([0-9]+)");
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration RETRY_TIME_MAX = Duration.ofMinutes(10);

  @Mixin ServerOptions target;

  @Parameters(
      index = "0",
      paramLabel = "TABLE",
      description = "Target table, as table or namespace.table.")
  String table;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      defaultValue = "-",
      description = "The input file, or - for standard input (default).")
  String file;

  @Option(
      names = "--channel",
      paramLabel = "NAME",
      description =
          "Number the batches in this channel, so that a batch can be retried safely after a lost"
              + " connection. Only one sender may use a channel at a time.")
  @Nullable String channel;

  @Option(
      names = "--resume",
      description = "Skip as many lines as the channel has accepted. Requires --channel.")
  boolean resume;

  @Option(names = "--delete", description = "Treat rows without \"_op\" as deletes.")
  boolean delete;

  @Option(
      names = "--update",
      description =
          "Treat rows without \"_op\" as updates, which retain the columns that they omit.")
  boolean update;

  @Option(
      names = "--on-error",
      paramLabel = "fail|report",
      defaultValue = "fail",
      description =
          "With report, send the valid rows and print the others; the exit status is then 1."
              + " Default: fail.")
  String onError;

  @Option(names = "--wait", description = "Return only when all rows are visible to queries.")
  boolean waitUntilVisible;

  private long accepted;
  private long rejected;
  private int printedRejections;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (update && delete) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "--update and --delete are mutually exclusive.",
          "Specify one, and mark the other rows with \"_op\".");
    }
    if (resume && channel == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "--resume requires --channel.", "Add --channel NAME.");
    }
    RestClient client = target.client();
    long channelOffset =
        channel == null
            ? 0
            : client.get(path("channels/" + RestClient.encode(channel))).path("offset").asLong(0);
    if (resume && channelOffset > 0) {
      System.err.printf(Locale.ROOT, "Skipping %,d lines that were sent before.%n", channelOffset);
    }
    LineBatches batches = new LineBatches(open(), resume ? channelOffset : 0);
    try {
      LineBatches.Batch batch;
      do {
        batch = batches.next();
        // A batch's offset is the number of lines that the channel has accepted with it.
        long offset = (resume ? 0 : channelOffset) + batch.linesBefore() + batch.lines();
        report(batch, send(client, batch, offset));
      } while (!batch.last());
    } finally {
      Terminal.endProgress();
    }
    System.out.printf(Locale.ROOT, "%s: %,d accepted, %,d rejected%n", table, accepted, rejected);
    return rejected == 0 ? 0 : 1;
  }

  private InputStream open() {
    try {
      return file.equals("-") ? System.in : new FileInputStream(file);
    } catch (FileNotFoundException missing) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "Cannot read " + missing.getMessage() + ".",
          "Check its path.",
          missing);
    }
  }

  private JsonNode send(RestClient client, LineBatches.Batch batch, long offset)
      throws InterruptedException {
    String path =
        path("rows?operation=" + (delete ? "delete" : update ? "update" : "upsert"))
            + "&onError="
            + RestClient.encode(onError)
            + (channel == null || batch.lines() == 0
                ? ""
                : "&channel=" + RestClient.encode(channel) + "&offset=" + offset)
            + (waitUntilVisible && batch.last() ? "&wait=visible&timeoutMillis=300000" : "");
    List<ErrorCode> failures = new ArrayList<>();
    RetryPolicy<Object> outages =
        Retries.when(WeirException.class, failure -> isRetryable(failure.code()))
            .withDelay(RETRY_DELAY)
            .withMaxDuration(RETRY_TIME_MAX)
            .onFailedAttempt(
                attempt -> {
                  WeirException failure = (WeirException) attempt.getLastException();
                  if (failures.isEmpty()) {
                    warn("Retrying: " + failure.getMessage());
                  }
                  failures.add(failure.code());
                })
            .build();
    try {
      JsonNode receipt =
          Retries.getInterruptibly(
              outages, () -> client.post(path, RowBatch.NDJSON, batch.content()));
      boolean repeated = failures.stream().anyMatch(code -> code != ErrorCode.BACKLOG_FULL);
      if (receipt.path("duplicate").asBoolean() && !repeated) {
        throw new WeirException(
            ErrorCode.OFFSET_OUT_OF_ORDER,
            "Another sender is using the channel " + channel + ".",
            "Give each sender its own channel.");
      }
      return receipt;
    } catch (WeirException failure) {
      throw locate(failure, batch);
    }
  }

  /** Restates a failure in terms of the input's lines. The server numbers the rows of one batch. */
  private static WeirException locate(WeirException failure, LineBatches.Batch batch) {
    String message = String.valueOf(failure.getMessage());
    String hint = failure.hint();
    Matcher row = ROW.matcher(message);
    if (row.lookingAt()) {
      message = row.replaceFirst("Line " + batch.lineOf(Long.parseLong(row.group(1))));
      hint =
          failure.code() == ErrorCode.PARTIALLY_APPLIED
              ? "No line after %s was sent. %s".formatted(batch.linesBefore() + batch.lines(), hint)
              : "No row from line %s on was stored. Correct the rows or the table, or add --on-error report to store only the valid rows."
                  .formatted(batch.linesBefore() + 1);
    } else if (batch.linesBefore() > 0) {
      message = "After line " + batch.linesBefore() + ": " + message;
    }
    return new WeirException(failure.code(), message, hint, failure);
  }

  private boolean isRetryable(ErrorCode code) {
    return code == ErrorCode.BACKLOG_FULL
        || (channel != null
            && (code == ErrorCode.UNAVAILABLE || code == ErrorCode.COMMIT_STATE_UNKNOWN));
  }

  private void report(LineBatches.Batch batch, JsonNode receipt) {
    accepted += receipt.path("accepted").asLong();
    rejected += receipt.path("rejected").asLong();
    if (receipt.path("duplicate").asBoolean()) {
      warn(
          "Warning: lines %d to %d were stored by an attempt whose response was lost, and are not counted."
              .formatted(batch.linesBefore() + 1, batch.linesBefore() + batch.lines()));
    }
    if (receipt.hasNonNull("warning")) {
      warn("Warning: " + receipt.path("warning").asText());
    }
    for (JsonNode rejection : receipt.path("rejections")) {
      if (printedRejections < PRINTED_REJECTIONS_MAX) {
        printedRejections++;
        long line = batch.lineOf(rejection.path("row").asLong());
        warn("Line " + line + ": " + rejection.path("reason").asText());
      }
    }
    Terminal.progress("  sent " + ProgressFormatter.rows(accepted + rejected));
  }

  private static void warn(String message) {
    Terminal.endProgress();
    System.err.println(message);
  }

  private String path(String resource) {
    return "/api/v1/tables/" + RestClient.encode(table) + "/" + resource;
  }
}
