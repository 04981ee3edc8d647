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

/** Sends mails through the server of the installation. Thread-safe. */
final class Mails {
  private static final String UTF_8 = "UTF-8";

  /** What a usual mail server takes, once it is written for mails. */
  private static final int FILE_BYTES_MAX = 18_000_000;

  static final String SECRET = "mail";
  private static final Pattern SIZE_LIMIT = Pattern.compile("[1-9]\\d{0,17}");
  private static final int SMTP = 587;
  private static final int SMTPS = 465;

  private final ReportSettings settings;
  private final SecretFolder secrets;
  private final MailTokens tokens;

  Mails(ReportSettings settings, SecretFolder secrets) {
    this.settings = settings;
    this.secrets = secrets;
    this.tokens = new MailTokens(secrets, InstantSource.system());
  }

  /**
   * A mail to one address.
   *
   * @param id the same for the same mail, so that a server can leave out what it has
   * @param to address
   * @param subject one line
   * @param text for people
   * @param file attached to it; null: none
   */
  record Mail(String id, String to, String subject, String text, @Nullable Document file) {}

  /**
   * Sends one.
   *
   * @throws WeirException UNAVAILABLE when it may work later
   */
  void send(Mail mail) {
    URI server = settings.mailServer();
    if (server == null || settings.mailFrom() == null) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "No mail server is set.",
          "Start Weir with WEIR_MAIL_SERVER=smtp://HOST:587 and WEIR_MAIL_FROM=ADDRESS.");
    }
    if (mail.file() != null && mail.file().bytes().length > FILE_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          "The file has %,d bytes; a mail takes %,d."
              .formatted(mail.file().bytes().length, FILE_BYTES_MAX),
          "Show fewer rows, or send it to a bucket.");
    }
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
          "\"" + mail.to() + "\" is no mail address: " + MailFailures.reason(e),
          "Check the address.",
          e);
    } catch (MessagingException e) {
      throw MailFailures.of(server.getHost(), mail.to(), e);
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

  /** Checks the limit of the SIZE extension (RFC 1870), where 0 or no value means none. */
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
    // What was taken stays taken, however the server says goodbye.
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
    // No machine shall answer.
    message.setHeader("Auto-Submitted", "auto-generated");
    MimeBodyPart text = new MimeBodyPart();
    text.setText(mail.text(), UTF_8);
    MimeMultipart parts = new MimeMultipart(text);
    Document file = mail.file();
    if (file != null) {
      MimeBodyPart part = new MimeBodyPart();
      part.setDataHandler(new DataHandler(new ByteArrayDataSource(file.bytes(), file.type())));
      part.setFileName(file.name());
      part.setDisposition(file.type().startsWith("image/") ? Part.INLINE : Part.ATTACHMENT);
      parts.addBodyPart(part);
    }
    message.setContent(parts);
    message.saveChanges();
    return message;
  }
}
