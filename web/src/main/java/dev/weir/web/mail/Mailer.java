package dev.weir.web.mail;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;

/** Sends email about user accounts through the warehouse's mail server. Thread-safe. */
@FunctionalInterface
public interface Mailer {
  /** The mailer of a process without a mail server. */
  Mailer NONE =
      (to, subject, text) -> {
        throw new WeirException(
            ErrorCode.INVALID_CONFIGURATION,
            "The warehouse has no mail server.",
            "Configure a mail server.");
      };

  /**
   * Sends a plain text message, and returns once the mail server has accepted it.
   *
   * @throws WeirException if it was not accepted; the error does not contain the text
   */
  void send(String to, String subject, String text);
}
