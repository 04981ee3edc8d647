package dev.weir.server.component;

import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reason why a container failed to start. Kubernetes copies it into the pod's status when the
 * container exits, and the operator quotes it. Does nothing outside a pod.
 */
public final class TerminationMessage {
  /** The message of this container, in the file that Kubernetes mounts by default. */
  public static final TerminationMessage OF_CONTAINER =
      new TerminationMessage(Path.of("/dev/termination-log"));

  private static final Logger LOG = LoggerFactory.getLogger(TerminationMessage.class);
  private static final int LENGTH_MAX = 1_000;
  private static final int CAUSES_MAX = 20;

  /** The credentials that a configured URL can contain: user information and parameters. */
  private static final Pattern CREDENTIALS =
      Pattern.compile("(?i)(?<=://)[^/\\s]*(?=@)|(?<=(password|secret|token|key)=)[^&\\s]+");

  private final Path file;

  TerminationMessage(Path file) {
    this.file = file;
  }

  /**
   * Records a failure. Quotes only errors that are written for users, because the message of any
   * other exception could contain a secret.
   */
  public void record(Throwable failure) {
    String text = summarize(failure);
    write(Excerpts.of(text, LENGTH_MAX));
  }

  /** Returns the reason for a failure, without credentials. */
  public static String summarize(Throwable failure) {
    return CREDENTIALS.matcher(describe(failure)).replaceAll("<redacted>");
  }

  /** Removes a recorded failure that has been overcome. */
  void clear() {
    write("");
  }

  private static String describe(Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; depth < CAUSES_MAX; depth++) {
      if (cause instanceof WeirException known) {
        String hint = known.hint() == null ? "" : "; " + known.hint();
        return known.code() + ": " + known.getMessage() + hint;
      }
      if (cause.getCause() == null) {
        break;
      }
      cause = cause.getCause();
    }
    return "startup failed with " + cause.getClass().getSimpleName();
  }

  private void write(String text) {
    if (!Files.isRegularFile(file)) {
      return;
    }
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      LOG.debug("cannot write the termination message", e);
    }
  }
}
