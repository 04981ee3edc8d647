package dev.weir.formats.source;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;

/** Converts I/O failures while reading an input file to user-facing errors. */
public final class ReadFailures {

  private ReadFailures() {}

  /** Throws CANCELLED if the thread is interrupted, which file streams ignore. */
  public static void checkCancelled() {
    if (Thread.currentThread().isInterrupted()) {
      throw toWeirException(new ClosedByInterruptException());
    }
  }

  public static WeirException toWeirException(IOException failure) {
    if (failure instanceof ClosedByInterruptException) {
      return new WeirException(ErrorCode.CANCELLED, "the load was cancelled", null, failure);
    }
    String cause = failure instanceof EOFException ? "it is truncated" : failure.getMessage();
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        "the file cannot be decompressed: " + cause,
        "Nothing was loaded. Check that the file is complete.",
        failure);
  }

  /**
   * Returns the error for content that exceeds a limit.
   *
   * @param limit the limit with its unit
   */
  public static WeirException tooLarge(String subject, String limit) {
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        subject + " has more than " + limit,
        "Nothing was loaded. Shorten or remove that content, or convert the file to Parquet.");
  }
}
