package dev.weir.server.app;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Address;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMultipart;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import org.eclipse.microprofile.config.ConfigProvider;

/** A real mail server at the address that {@link TestingProcess} configures. */
final class TestingMailbox implements AutoCloseable {
  private final GreenMail server;

  TestingMailbox() {
    URI address = URI.create(ConfigProvider.getConfig().getValue("weir.mail.server", String.class));
    server = new GreenMail(new ServerSetup(address.getPort(), address.getHost(), "smtp"));
    server.start();
  }

  /** Returns the messages to an address, oldest first. */
  List<Message> mailsTo(String address) {
    return Arrays.stream(server.getReceivedMessages())
        .filter(mail -> GreenMailUtil.getAddressList(recipients(mail)).equals(address))
        .map(Message.class::cast)
        .toList();
  }

  static String text(Message mail) throws MessagingException, IOException {
    return body(mail, 0);
  }

  static String html(Message mail) throws MessagingException, IOException {
    return body(mail, 1);
  }

  private static String body(Message mail, int alternative) throws MessagingException, IOException {
    Object first = ((MimeMultipart) mail.getContent()).getBodyPart(0).getContent();
    return (first instanceof MimeMultipart both
            ? both.getBodyPart(alternative).getContent()
            : first)
        .toString();
  }

  static byte[] attachment(Message mail) throws MessagingException, IOException {
    return ((MimeMultipart) mail.getContent()).getBodyPart(1).getInputStream().readAllBytes();
  }

  private static Address[] recipients(Message mail) {
    try {
      return mail.getAllRecipients();
    } catch (MessagingException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    server.stop();
  }
}
