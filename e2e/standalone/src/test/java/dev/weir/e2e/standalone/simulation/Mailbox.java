package dev.weir.e2e.standalone.simulation;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** A real mail server on the loopback interface. */
public final class Mailbox implements AutoCloseable {
  private final GreenMail server;

  public Mailbox() {
    ServerSetup setup = new ServerSetup(0, "127.0.0.1", "smtp");
    setup.setServerStartupTimeout(Duration.ofMinutes(1).toMillis());
    server = new GreenMail(setup);
    server.start();
  }

  public String url() {
    return "smtp://127.0.0.1:" + server.getSmtp().getPort() + "?tls=none";
  }

  /** Returns the decoded text and attachments of each message to an address, oldest first. */
  public List<String> mailsTo(String address) {
    return server
        .findReceivedMessages(user -> user.getEmail().equals(address), message -> true)
        .map(Mailbox::decode)
        .toList();
  }

  private static String decode(Part part) {
    try {
      if (!(part.getContent() instanceof Multipart parts)) {
        return new String(part.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      }
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < parts.getCount(); i++) {
        text.append(decode(parts.getBodyPart(i))).append('\n');
      }
      return text.toString();
    } catch (IOException | MessagingException e) {
      throw new IllegalStateException("cannot decode a message", e);
    }
  }

  @Override
  public void close() {
    server.stop();
  }
}
