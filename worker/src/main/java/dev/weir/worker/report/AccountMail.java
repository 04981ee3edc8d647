package dev.weir.worker.report;

import dev.weir.contracts.config.SecretFolder;
import java.util.UUID;

/**
 * Sends invitations and sign-in links with the mail settings of reports. The web component calls it
 * directly, because a job would store the link's secret. Thread-safe.
 */
public final class AccountMail {
  private final MailSender sender;

  public AccountMail(ReportDeliveryConfig settings) {
    this.sender = new MailSender(settings, new SecretFolder(settings.secrets()));
  }

  /** Sends a plain text message. */
  public void send(String to, String subject, String text) {
    sender.send(new MailSender.Mail(UUID.randomUUID().toString(), to, subject, text, null));
  }
}
