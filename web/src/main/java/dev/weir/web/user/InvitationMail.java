package dev.weir.web.user;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.web.mail.Mailer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Mails invitation links. Thread-safe. */
public final class InvitationMail {
  private final boolean configured;
  private final Mailer mailer;

  /**
   * Creates the sender.
   *
   * @param configured whether the warehouse has a mail server
   */
  public InvitationMail(boolean configured, Mailer mailer) {
    this.configured = configured;
    this.mailer = mailer;
  }

  /**
   * The outcome of mailing an invitation. At most one component is set.
   *
   * @param address the recipient of the message that the mail server accepted
   * @param problem why no message was sent
   */
  record Outcome(@Nullable String address, @Nullable String problem) {
    static final Outcome NOT_REQUESTED = new Outcome(null, null);
  }

  /** Returns whether Weir can send email to the user. */
  boolean canReach(Principal user) {
    return configured && UserDirectory.emailOf(user).isPresent();
  }

  /** Mails a link. A failure is only reported, because the link can be passed on another way. */
  Outcome send(Caller inviter, Principal user, String url, long expiresEpochMillis) {
    Optional<String> address = UserDirectory.emailOf(user);
    if (!canReach(user)) {
      return new Outcome(
          null,
          configured ? "The user has no email address." : "The warehouse has no mail server.");
    }
    String text =
        """
        %s has invited you to Weir as %s. Open this link to accept:

        %s

        The link works once, until %s. Do not forward it.
        """
            .formatted(
                inviter.displayName().isEmpty() ? inviter.principal() : inviter.displayName(),
                user.getName(),
                url,
                DateTimeFormatter.ofPattern("MMMM d, yyyy, HH:mm 'UTC'", Locale.US)
                    .format(Instant.ofEpochMilli(expiresEpochMillis).atZone(ZoneOffset.UTC)));
    try {
      mailer.send(address.get(), "You are invited to Weir", text);
      return new Outcome(address.get(), null);
    } catch (WeirException e) {
      return new Outcome(null, e.getMessage());
    }
  }
}
