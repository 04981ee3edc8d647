package dev.weir.worker.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportSenderTest {
  @TempDir private Path secrets;

  @Test
  void shouldDistinguishARejectedAddressFromABusyServer() throws IOException {
    try (TestingMailServer server = new TestingMailServer()) {
      // Given
      MailSender mails =
          new MailSender(
              new ReportDeliveryConfig(
                  server.address(), "weir@example.com", secrets, List.of(), "http://localhost"),
              new SecretFolder(secrets));

      // When
      mails.send(mail("ada@example.com"));
      WeirException gone = failure(mails, "gone@example.com");
      WeirException busy = failure(mails, "busy@example.com");
      WeirException odd = failure(mails, "ada..l@example.com");

      // Then only the transient failure is retryable
      assertThat(server.acceptedRecipients())
          .singleElement()
          .asString()
          .contains("ada@example.com");
      assertThat(gone.code()).isEqualTo(ErrorCode.BAD_REQUEST);
      assertThat(gone).hasMessageContaining("no such user");
      assertThat(busy.code()).isEqualTo(ErrorCode.UNAVAILABLE);
      assertThat(odd.code()).isEqualTo(ErrorCode.BAD_REQUEST);
    }
  }

  private static WeirException failure(MailSender mails, String address) {
    return catchThrowableOfType(WeirException.class, () -> mails.send(mail(address)));
  }

  private static MailSender.Mail mail(String to) {
    return new MailSender.Mail("1", to, "Late", "Late flights", null);
  }

  @Test
  void shouldTimeOutOnAnUnresponsiveWebhook() throws IOException {
    // Given a server that accepts connections but never responds
    try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      WebhookClient webhooks =
          new WebhookClient(new WebhookAddressPolicy(List.of("127.0.0.1")), Duration.ofMillis(100));

      // When
      WeirException failure =
          catchThrowableOfType(
              WeirException.class,
              () ->
                  webhooks.post(
                      "http://127.0.0.1:" + silent.getLocalPort() + "/secret",
                      "1",
                      JsonNodeFactory.instance.objectNode()));

      // Then
      assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
      assertThat(failure)
          .hasMessageContaining("is not responding")
          .hasMessageNotContaining("secret");
    }
  }
}
