package dev.weir.worker.report;

import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.report.document.Document;
import jakarta.activation.DataHandler;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/** Sends email through the configured SMTP server. Thread-safe. */
final class MailSender {
  private static final String UTF_8 = "UTF-8";

  /** Largest attachment that typical mail servers accept after MIME encoding. */
  private static final int FILE_BYTES_MAX = 18_000_000;

  private static final String IMAGE_ID = "report@weir";
  static final String IMAGE_URL = "cid:" + IMAGE_ID;

  static final String SECRET = "mail";
  private static final Pattern SIZE_LIMIT = Pattern.compile("[1-9]\\d{0,17}");
  private static final int SMTP = 587;
  private static final int SMTPS = 465;

  private final ReportDeliveryConfig settings;
  private final SecretFolder secrets;
  private final MailTokens tokens;

  MailSender(ReportDeliveryConfig settings, SecretFolder secrets) {
    this.settings = settings;
    this.secrets = secrets;
    this.tokens = new MailTokens(secrets, InstantSource.system());
  }

  /**
   * An email to one address.
   *
   * @param id stable across retries, so that servers can deduplicate the message
   * @param to the recipient's address
   * @param subject the subject line
   * @param text the plain text body
   * @param html an alternative to the text, or null. It can show an attached image as {@link
   *     #IMAGE_URL}
   * @param file the attachment, or null
   */
  record Mail(
      String id,
      String to,
      String subject,
      String text,
      @Nullable String html,
      @Nullable Document file) {
    Mail(String id, String to, String subject, String text, @Nullable Document file) {
      this(id, to, subject, text, null, file);
    }
  }

  /**
   * Sends an email.
   *
   * @throws WeirException UNAVAILABLE if the failure is temporary
   */
  void send(Mail mail) {
    URI server = settings.mailServer();
    if (server == null || settings.mailFrom() == null) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The mail server or the sender address is not configured.",
          "Start Weir with WEIR_MAIL_SERVER=smtp://HOST:587 and WEIR_MAIL_FROM=ADDRESS.");
    }
    if (mail.file() != null && mail.file().bytes().length > FILE_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          "The attachment has %,d bytes, but the limit for email is %,d."
              .formatted(mail.file().bytes().length, FILE_BYTES_MAX),
          "Include fewer rows, or send the report to a bucket.");
    }
    requireValidSender();
    boolean oauth = tokens.isConfigured();
    Properties properties = properties(server);
    if (oauth) {
      properties.setProperty("mail.smtp.auth.mechanisms", "XOAUTH2");
    }
    Session session = Session.getInstance(properties);
    try (SMTPTransport transport = (SMTPTransport) session.getTransport()) {
      MimeMessage message = message(session, mail);
      logIn(transport, server.getHost(), oauth);
      requireFits(transport, server.getHost(), message);
      transport.sendMessage(message, message.getAllRecipients());
    } catch (AddressException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "\"" + mail.to() + "\" is not a valid email address: " + MailFailures.reason(e),
          "Check the recipient's email address.",
          e);
    } catch (MessagingException e) {
      throw MailFailures.of(server.getHost(), mail.to(), e);
    }
  }

  private void requireValidSender() {
    try {
      InternetAddress unused = new InternetAddress(settings.mailFrom());
    } catch (AddressException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The sender \"%s\" is not a valid email address: %s"
              .formatted(settings.mailFrom(), MailFailures.reason(e)),
          "Correct WEIR_MAIL_FROM, or spec.mail.from of the Warehouse.",
          e);
    }
  }

  private void logIn(SMTPTransport transport, String host, boolean oauth)
      throws MessagingException {
    Optional<String> user = secrets.find(SECRET, "username");
    try {
      if (oauth) {
        transport.connect(
            user.orElse(new InternetAddress(settings.mailFrom()).getAddress()), tokens.load());
      } else {
        transport.connect(
            user.orElse(null), user.isEmpty() ? null : secrets.require(SECRET, "password"));
      }
    } catch (AuthenticationFailedException e) {
      tokens.invalidate();
      throw MailFailures.ofLogin(host, e, transport.getLastReturnCode(), oauth);
    }
  }

  /**
   * Checks the message against the server's SIZE extension (RFC 1870). A value of 0 or no value
   * means no limit.
   */
  private static void requireFits(SMTPTransport transport, String host, MimeMessage message)
      throws MessagingException {
    String limit = transport.getExtensionParameter("SIZE");
    if (limit == null || !SIZE_LIMIT.matcher(limit.strip()).matches()) {
      return;
    }
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    try {
      message.writeTo(encoded);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    long bytesMax = Long.parseLong(limit.strip());
    if (encoded.size() > bytesMax) {
      throw MailFailures.tooLarge(host, encoded.size(), bytesMax);
    }
  }

  private static Properties properties(URI server) {
    boolean tls = Objects.equals(server.getScheme(), "smtps");
    Properties properties = new Properties();
    properties.setProperty("mail.transport.protocol", "smtp");
    properties.setProperty("mail.smtp.host", server.getHost());
    int port = server.getPort() > 0 ? server.getPort() : tls ? SMTPS : SMTP;
    properties.setProperty("mail.smtp.port", String.valueOf(port));
    properties.setProperty("mail.smtp.connectiontimeout", "10000");
    properties.setProperty("mail.smtp.timeout", "60000");
    properties.setProperty("mail.smtp.writetimeout", "60000");
    properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
    // Do not wait for the QUIT reply: an error there must not fail an accepted message.
    properties.setProperty("mail.smtp.quitwait", "false");
    if (tls) {
      properties.setProperty("mail.smtp.ssl.enable", "true");
    } else if (!"tls=none".equals(server.getQuery())) {
      properties.setProperty("mail.smtp.starttls.enable", "true");
      properties.setProperty("mail.smtp.starttls.required", "true");
    }
    return properties;
  }

  private MimeMessage message(Session session, Mail mail) throws MessagingException {
    String id = "<" + mail.id() + "@weir>";
    MimeMessage message =
        new MimeMessage(session) {
          @Override
          protected void updateMessageID() throws MessagingException {
            setHeader("Message-ID", id);
          }
        };
    message.setFrom(new InternetAddress(settings.mailFrom()));
    message.setRecipient(Message.RecipientType.TO, new InternetAddress(mail.to(), true));
    message.setSubject(mail.subject().replaceAll("\\s+", " "), UTF_8);
    message.setSentDate(Date.from(Instant.now()));
    // Suppresses automatic replies (RFC 3834).
    message.setHeader("Auto-Submitted", "auto-generated");
    message.setContent(parts(mail));
    message.saveChanges();
    return message;
  }

  private static MimeMultipart parts(Mail mail) throws MessagingException {
    Document file = mail.file();
    if (file == null) {
      return new MimeMultipart(body(mail));
    }
    MimeBodyPart part = new MimeBodyPart();
    part.setDataHandler(new DataHandler(new ByteArrayDataSource(file.bytes(), file.type())));
    part.setFileName(file.name());
    part.setDisposition(file.isImage() ? Part.INLINE : Part.ATTACHMENT);
    if (!file.isImage() || mail.html() == null) {
      return new MimeMultipart(body(mail), part);
    }
    part.setContentID("<" + IMAGE_ID + ">");
    return new MimeMultipart("related", body(mail), part);
  }

  private static MimeBodyPart body(Mail mail) throws MessagingException {
    MimeBodyPart text = new MimeBodyPart();
    text.setText(mail.text(), UTF_8);
    if (mail.html() == null) {
      return text;
    }
    MimeBodyPart html = new MimeBodyPart();
    html.setText(mail.html(), UTF_8, "html");
    MimeBodyPart both = new MimeBodyPart();
    both.setContent(new MimeMultipart("alternative", text, html));
    return both;
  }
}
