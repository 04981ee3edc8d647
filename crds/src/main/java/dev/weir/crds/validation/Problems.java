package dev.weir.crds.validation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.stream.Collectors;

/** Combines validation problems into one message or exception. */
public final class Problems {
  /** Maximum number of problems listed in a message. The rest are only counted. */
  public static final int SHOWN_MAX = 50;

  private Problems() {}

  /** Formats the first {@value #SHOWN_MAX} problems, one per line. */
  public static String text(List<Problem> problems) {
    String shown =
        problems.stream().limit(SHOWN_MAX).map(Problem::text).collect(Collectors.joining("\n"));
    int more = problems.size() - SHOWN_MAX;
    return more > 0 ? shown + "\nand " + more + " more" : shown;
  }

  /**
   * Returns an exception whose message is the {@link #text} of the problems. If all problems have
   * the same error code, the exception has that code; otherwise it has INVALID_RESOURCE. A caller
   * can thus detect that missing tables are the only problem.
   */
  public static WeirException toException(List<Problem> problems) {
    List<ErrorCode> codes = problems.stream().map(Problem::code).distinct().toList();
    return new WeirException(
        codes.size() == 1 ? codes.getFirst() : ErrorCode.INVALID_RESOURCE,
        text(problems),
        "fix the listed problems and apply the resource again");
  }
}
