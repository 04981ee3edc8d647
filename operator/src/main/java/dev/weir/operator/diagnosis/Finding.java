package dev.weir.operator.diagnosis;

import dev.weir.crds.condition.Reason;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A problem that needs the user's attention. Immutable.
 *
 * @param message the cause and the next step; it does not change while the problem persists, so
 *     that a status that quotes it is written only once
 * @param temporary whether a healthy pod also passes through this state while it starts
 */
public record Finding(Reason reason, String message, boolean temporary) {

  public Finding(Reason reason, String message) {
    this(reason, message, false);
  }

  /** Returns the messages of several findings, one per line. */
  public static String messages(List<Finding> findings) {
    return findings.stream().map(Finding::message).collect(Collectors.joining("\n"));
  }
}
