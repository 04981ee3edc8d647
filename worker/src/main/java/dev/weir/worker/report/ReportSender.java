package dev.weir.worker.report;

import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.report.BucketRecipient;
import dev.weir.crds.report.MailRecipient;
import dev.weir.crds.report.WebhookRecipient;
import dev.weir.report.document.Document;
import dev.weir.report.rows.ReportRows;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Delivers reports by email, by webhook or to a bucket. Thread-safe. */
final class ReportSender {
  private static final DateTimeFormatter FILE_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private final MailSender mails;
  private final WebhookClient webhooks;
  private final SecretFolder secrets;
  private final Supplier<ObjectStore> store;
  private final String publicUrl;

  ReportSender(ReportDeliveryConfig settings, Supplier<ObjectStore> store) {
    this.secrets = new SecretFolder(settings.secrets());
    this.mails = new MailSender(settings, secrets);
    this.webhooks = new WebhookClient(new WebhookAddressPolicy(settings.webhookAllow()));
    this.store = store;
    this.publicUrl = settings.publicUrl();
  }

  /**
   * The metadata of a report delivery.
   *
   * @param id the run's ID, which receivers can use for deduplication
   * @param name the report as {@code namespace/name}
   * @param owner the report's owner
   * @param alert description of the alert condition; may be empty
   * @param asOf the timestamp of the data
   * @param linkNote see {@link ReportLink#note}
   */
  record Envelope(
      String id, String name, String owner, String alert, Instant asOf, String linkNote) {}

  /**
   * Sends the report to one destination.
   *
   * @param locate finds a webhook's Secret in the secret folder
   * @throws WeirException UNAVAILABLE if the failure is temporary
   */
  void send(
      Delivery delivery,
      Envelope envelope,
      ReportRows rows,
      Document file,
      UnaryOperator<SecretKeyRef> locate) {
    String id = envelope.id() + "." + delivery.key();
    MailRecipient mail = delivery.recipient().mail();
    WebhookRecipient webhook = delivery.recipient().webhook();
    BucketRecipient bucket = delivery.recipient().bucket();
    if (mail != null) {
      String subject = mail.subject() == null ? rows.title() : mail.subject();
      String to = Objects.requireNonNull(delivery.address());
      ReportMail body =
          new ReportMail(publicUrl, envelope, rows, file, delivery.subscriber() != null);
      MailSender.Mail message =
          new MailSender.Mail(id, to, subject, body.text(), body.html(), file);
      if (delivery.subscriber() == null) {
        mails.send(message);
      } else {
        sendToUser(message, delivery.subscriber().name());
      }
    } else if (webhook != null) {
      SecretKeyRef secret =
          webhook.urlSecretRef() == null ? null : locate.apply(webhook.urlSecretRef());
      String url =
          secret == null
              ? Objects.requireNonNull(webhook.url())
              : secrets.require(secret.name(), secret.key());
      ReportLink link = new ReportLink(publicUrl + rows.link(), envelope.linkNote());
      webhooks.post(
          url,
          id,
          WebhookMessage.of(
              webhook.type(),
              envelope.name(),
              rows.withoutDisplayColumn(),
              envelope.alert(),
              link,
              file));
    } else if (bucket != null) {
      String key =
          bucket.prefix().replaceAll("/$", "")
              + "/"
              + FILE_TIME.format(envelope.asOf())
              + "-"
              + file.name();
      try {
        var unused = store.get().put(key, file.bytes(), PutCondition.NONE);
      } catch (IOException e) {
        throw StorageFailures.toWeirException("storing the report", e);
      }
    }
  }

  /** Names the user in a failure, because the report's owner may not see the user's address. */
  private void sendToUser(MailSender.Mail mail, String user) {
    try {
      mails.send(mail);
    } catch (WeirException e) {
      String message =
          Pattern.compile(mail.to(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE)
              .matcher(String.valueOf(e.getMessage()))
              .replaceAll(Matcher.quoteReplacement(user));
      throw new WeirException(e.code(), message, e.hint(), e);
    }
  }

  /** Sends an email that a report has failed. */
  void notifyFailure(String address, Envelope envelope, String title, String failure) {
    String text =
        failure
            + "\n\nRun history: "
            + publicUrl
            + "/reports\n\nThe report "
            + envelope.name()
            + ", owned by "
            + envelope.owner()
            + ", was not sent to all recipients.\n";
    mails.send(
        new MailSender.Mail(envelope.id() + ".failure", address, "Failed: " + title, text, null));
  }
}
