package dev.weir.engine.load.reader;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/** What it means that a file could not be read to its end. Stateless. */
final class Unreadable {

  private Unreadable() {}

  /**
   * @param charset that the text was read in; null: it was not text yet
   */
  static WeirException because(IOException failure, @Nullable Charset charset) {
    if (failure instanceof ClosedByInterruptException) {
      return new WeirException(ErrorCode.CANCELLED, "the load was cancelled", null, failure);
    }
    if (charset != null && failure instanceof CharacterCodingException) {
      return new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the file is not written in " + charset.name(),
          "Nothing was loaded. Say another character set, or none: then it is found out.",
          failure);
    }
    String cause = failure instanceof EOFException ? "it ends too early" : failure.getMessage();
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        "the file cannot be unpacked: " + cause,
        "Nothing was loaded. Is it whole?",
        failure);
  }
}
