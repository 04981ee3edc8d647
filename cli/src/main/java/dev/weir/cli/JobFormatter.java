package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Formats jobs for the terminal. */
final class JobFormatter {
  private JobFormatter() {}

  /** Formats the state, for example {@code running 40 %} or {@code queued}. */
  static String state(JsonNode job) {
    String state = job.path("state").asText().toLowerCase(Locale.ROOT);
    double percent = job.path("percent").asDouble();
    if (!state.equals("running")) {
      return state;
    }
    return job.path("stopping").asBoolean()
        ? "stopping"
        : state + (percent < 0 ? "" : " " + Math.round(percent) + " %");
  }

  /** Formats a timestamp to the second, or returns an empty string if it is absent. */
  static String time(JsonNode epochMillis) {
    return epochMillis.isNumber()
        ? Instant.ofEpochMilli(epochMillis.asLong()).truncatedTo(ChronoUnit.SECONDS).toString()
        : "";
  }

  /** Returns the job's error message, or its progress message if it has not failed. */
  static String message(JsonNode job) {
    return job.path("error").isObject()
        ? job.at("/error/message").asText()
        : job.path("message").asText();
  }

  /** Formats the details of a job, one field per line. */
  static String describe(JsonNode job) {
    StringBuilder text = new StringBuilder();
    line(text, "job", job.path("id").asText());
    line(text, "subject", job.path("subject").asText());
    line(text, "owner", job.path("principal").asText());
    line(text, "state", state(job));
    line(text, "attempt", job.path("attempt").asInt() + " of " + job.path("attemptsMax").asInt());
    line(text, "worker", job.path("worker").asText(""));
    line(text, "created", time(job.path("createdEpochMillis")));
    line(text, "started", time(job.path("startedEpochMillis")));
    line(text, "ended", time(job.path("endedEpochMillis")));
    line(text, "message", message(job));
    line(text, "hint", job.at("/error/hint").asText(""));
    return text.toString();
  }

  private static void line(StringBuilder text, String name, String value) {
    if (!value.isEmpty() && !value.equals("null")) {
      text.append("%-8s %s%n".formatted(name, value));
    }
  }
}
