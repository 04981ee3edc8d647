package dev.weir.operator.diagnosis;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes from a Kubernetes or container message the details that differ between two attempts, so
 * that a status that quotes it does not change with each retry.
 */
public final class StableText {
  private static final int LENGTH_MAX = 700;

  /** Text that is dropped without a trace. */
  private static final Pattern NOISE =
      Pattern.compile(
          String.join(
              "|",
              // The prefix of an admission error, with a generated pod name.
              "^.*?(pods|persistentvolumeclaims) \"[^\"]*\" is forbidden: ",
              // The current usage of a ResourceQuota.
              ", used: \\S*[^\\s,]",
              // The scheduler's account of the pods that it could not preempt.
              " (no new claims to deallocate, )?preemption: .*",
              // The local address of a failed connection.
              "[0-9a-f.:\\[\\]]+:\\d+->",
              "^rpc error: code = \\w+ desc = "));

  /** Request IDs, timestamps and measured durations. */
  private static final Pattern VARYING =
      Pattern.compile(
          String.join(
              "|",
              "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}",
              "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d([.,]\\d+)?Z?",
              "\\b\\d+(\\.\\d+)? ?ms\\b",
              "\\b\\d+\\.\\d+ ?s\\b"));

  private StableText() {}

  /** Returns the message as one line of limited length; empty for null. */
  public static String of(@Nullable String message) {
    if (message == null) {
      return "";
    }
    String line = message.strip().replaceAll("\\s+", " ");
    String stable = VARYING.matcher(NOISE.matcher(line).replaceAll("")).replaceAll("…");
    return stable.length() > LENGTH_MAX
        ? stable.substring(0, LENGTH_MAX) + "…"
        : stable.replaceFirst("\\.$", "");
  }
}
