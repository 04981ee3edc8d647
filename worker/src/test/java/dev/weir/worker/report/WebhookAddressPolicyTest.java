package dev.weir.worker.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the policy on host names and IP literals, without any network access. */
class WebhookAddressPolicyTest {
  private static final WebhookAddressPolicy STRICT = new WebhookAddressPolicy(List.of());

  private static boolean allows(WebhookAddressPolicy addresses, String host, String address) {
    return addresses.allows(host, InetAddress.ofLiteral(address));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1",
        "127.8.8.8",
        "0.0.0.0",
        "10.1.2.3",
        "172.16.0.1",
        "172.31.255.255",
        "192.168.1.1",
        "169.254.169.254",
        "100.64.0.1",
        "100.100.100.200",
        "168.63.129.16",
        "224.0.0.1",
        "255.255.255.255",
        "::1",
        "::",
        "fe80::1",
        "fc00::1",
        "fd00:ec2::254",
        "::ffff:127.0.0.1",
        "::ffff:169.254.169.254",
        "64:ff9b::7f00:1",
        "2002:7f00:1::",
        "2001:0:7f00:1::",
        "ff02::1"
      })
  void shouldBlockNonPublicAddresses(String address) {
    assertThat(allows(STRICT, "hooks.example.com", address)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"1.1.1.1", "172.15.0.1", "172.32.0.1", "93.184.216.34", "2606:4700::1111"})
  void shouldAllowPublicAddresses(String address) {
    assertThat(allows(STRICT, "hooks.example.com", address)).isTrue();
  }

  @Test
  void shouldMatchNetworksByFamilyAndPrefix() {
    WebhookAddressPolicy some =
        new WebhookAddressPolicy(List.of("10.1.7.7/21", "::/0", "::ffff:10.2.0.1"));

    assertThat(allows(some, "host", "10.1.0.0")).isTrue();
    assertThat(allows(some, "host", "10.1.8.0")).isFalse();
    assertThat(allows(some, "host", "::ffff:10.1.8.0")).isFalse();
    assertThat(allows(some, "host", "fd00::1")).isTrue();
    assertThat(allows(some, "host", "10.2.0.1")).isTrue();
  }

  @Test
  void shouldAllowAddressesOnTheAllowList() {
    WebhookAddressPolicy some =
        new WebhookAddressPolicy(List.of("Chat.example.com", "10.1.0.0/16", "127.0.0.1"));

    assertThat(allows(some, "chat.EXAMPLE.com", "10.9.9.9")).isTrue();
    assertThat(allows(some, "other.example.com", "10.9.9.9")).isFalse();
    assertThat(allows(some, "other.example.com", "10.1.9.9")).isTrue();
    assertThat(allows(some, "localhost", "127.0.0.1")).isTrue();
    assertThat(allows(some, "localhost", "127.0.0.2")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.1.0.0/33", "1.2.3.4.5"})
  void shouldRejectMalformedRanges(String text) {
    assertThatThrownBy(() -> new WebhookAddressPolicy(List.of(text)))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining(text);
  }
}
