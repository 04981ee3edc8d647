package dev.weir.queue.redis;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.queue.Job;
import dev.weir.queue.JobFailures;
import dev.weir.queue.JobProgress;
import dev.weir.queue.JobState;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses the JSON representation of a job that {@code jobs.lua} returns. */
final class StoredJob {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final TypeReference<Map<String, String>> FIELDS = new TypeReference<>() {};

  private StoredJob() {}

  static Job read(String json) {
    Map<String, String> job = InternalJson.read(JSON, json, FIELDS);
    return new Job(
        job.get("id"),
        job.get("tenant"),
        job.get("principal"),
        job.get("kind"),
        job.get("subject"),
        Integer.parseInt(job.get("priority")),
        JobState.valueOf(job.get("state")),
        Integer.parseInt(job.get("attempt")),
        Integer.parseInt(job.get("attemptsMax")),
        job.get("arguments"),
        new JobProgress(
            Double.parseDouble(job.getOrDefault("percent", "-1")),
            job.getOrDefault("message", ""),
            text(job, "checkpoint")),
        text(job, "result"),
        JobFailures.read(text(job, "failure")),
        JobFailures.readAccess(text(job, "failure")),
        text(job, "worker"),
        job.containsKey("stopping"),
        Long.parseLong(job.get("createdAt")),
        Long.parseLong(job.get("dueAt")),
        time(job, "startedAt"),
        time(job, "endedAt"));
  }

  private static @Nullable String text(Map<String, String> job, String field) {
    String text = job.get(field);
    return text == null || text.isEmpty() ? null : text;
  }

  private static @Nullable Long time(Map<String, String> job, String field) {
    String time = job.get(field);
    return time == null ? null : Long.valueOf(time);
  }
}
