package dev.weir.worker.report;

import dev.weir.contracts.error.Causes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;

/** Classifies SMTP failures by their reply codes (RFC 5321, 3463 and 4954). Pure functions. */
final class MailFailures {
  private static final String SIZE_HINT =
      "Show fewer rows or charts, send the report to a bucket, or raise the mail server's "
          + "size limit (message_size_limit in Postfix).";
  private static final String RETRY_HINT = "Delivery is retried automatically.";
  private static final int AUTHENTICATION_REQUIRED = 530;
  private static final int STORAGE_EXCEEDED = 552;
  private static final Pattern TOO_BIG = Pattern.compile("5\\d\\d[ -]5\\.(3\\.4|2\\.3)\\b");
  private static final Pattern MAILBOX_FULL = Pattern.compile("5\\d\\d[ -]5\\.2\\.2\\b");

  private MailFailures() {}

  /** Creates the error for a message that exceeds the server's advertised size limit. */
  static WeirException tooLarge(String host, long bytes, long bytesMax) {
    return new WeirException(
        ErrorCode.RESULT_TOO_LARGE,
        String.format(
            Locale.ROOT,
            "The email is too large: it has %,d bytes, but the mail server %s accepts "
                + "at most %,d.",
            bytes,
            host,
            bytesMax),
        SIZE_HINT);
  }

  /**
   * Classifies a failed login.
   *
   * @param code the server's last reply code; negative if it closed the connection
   * @param oauth whether an access token was sent instead of a password
   */
  static WeirException ofLogin(
      String host, AuthenticationFailedException failure, int code, boolean oauth) {
    if (code / 100 == 4 || code < 0 || Causes.contains(failure, IOException.class)) {
      String reason =
          code / 100 == 4
              ? String.valueOf(failure.getMessage()).strip()
              : "the connection was lost";
      return new WeirException(
          ErrorCode.UNAVAILABLE,
          "Authentication with the mail server " + host + " failed temporarily: " + reason,
          RETRY_HINT,
          failure);
    }
    if (code / 100 == 2) {
      // A success code here is the reply to EHLO: no AUTH command was sent, because the server does
      // not offer the required login mechanism.
      return new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The mail server " + host + " does not offer " + (oauth ? "XOAUTH2." : "password login."),
          oauth
              ? "Replace tokenUrl in the secret \"mail\" with a password."
              : "Set tokenUrl, clientId and clientSecret in the secret \"mail\" to use OAuth2.",
          failure);
    }
    return new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        "The mail server "
            + host
            + " rejected the user name or "
            + (oauth ? "access token" : "password")
            + " (reply "
            + code
            + ").",
        oauth
            ? "Check username and scope in the secret \"mail\", and that the OAuth2 client may "
                + "send as this user."
            : "Check the secret \"mail\". If the mail server has disabled password login, "
                + "use OAuth2.",
        failure);
  }

  /**
   * Classifies an SMTP failure other than a failed login. A failure without a reply code is a
   * connection problem and therefore temporary.
   */
  static WeirException of(String host, String to, MessagingException failure) {
    for (Exception e = failure; e instanceof MessagingException one; e = one.getNextException()) {
      if (one instanceof SMTPAddressFailedException address) {
        return ofReply(host, to, address.getReturnCode(), address, true);
      }
      if (one instanceof SMTPSendFailedException message) {
        return ofReply(host, to, message.getReturnCode(), message, false);
      }
    }
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Could not send email through the mail server " + host + ": " + reason(failure),
        RETRY_HINT,
        failure);
  }

  private static WeirException ofReply(
      String host, String to, int code, MessagingException failure, boolean ofRecipient) {
    String reply = String.valueOf(failure.getMessage()).strip();
    if (code / 100 != 5) {
      return new WeirException(
          ErrorCode.UNAVAILABLE,
          "The mail server temporarily rejected the email to " + to + ": " + reply,
          RETRY_HINT,
          failure);
    }
    if (MAILBOX_FULL.matcher(reply).lookingAt()) {
      return new WeirException(
          ErrorCode.BAD_REQUEST,
          "The mailbox of " + to + " is full: " + reply,
          "Ask the recipient to free space in their mailbox.",
          failure);
    }
    if (code == STORAGE_EXCEEDED || TOO_BIG.matcher(reply).lookingAt()) {
      return new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          "The email is too large for the mail server " + host + ": " + reply,
          SIZE_HINT,
          failure);
    }
    if (code == AUTHENTICATION_REQUIRED) {
      return new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The mail server " + host + " requires a login or TLS: " + reply,
          "Add credentials to the secret \"mail\", and keep TLS enabled.",
          failure);
    }
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "The mail server rejected " + (ofRecipient ? "" : "the email to ") + to + ": " + reply,
        ofRecipient
            ? "Check the recipient's email address."
            : "Check the sender address and the mail server's policy.",
        failure);
  }

  static String reason(MessagingException failure) {
    Exception cause = failure.getNextException() == null ? failure : failure.getNextException();
    return String.valueOf(cause.getMessage()).strip();
  }
}
