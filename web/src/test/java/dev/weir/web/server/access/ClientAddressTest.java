package dev.weir.web.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.IpNetwork;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientAddressTest {
  private static final List<IpNetwork> PROXIES =
      List.of(IpNetwork.parse("172.16.0.0/12"), IpNetwork.parse("fc00::/7"));

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 192.0.2.1, 7f000001",
    "172.32.0.1, 192.0.2.1, ac200001",
    "172.31.0.1, 192.0.2.1, c0000201",
    "172.31.0.1, '192.0.2.9, 192.0.2.1', c0000201",
    "172.31.0.1, 192.0.2.1:50123, c0000201",
    "172.31.0.1, unknown, ac1f0001",
    "172.31.0.1, '', ac1f0001",
    "fd00::1, 2001:db8:0:1::5, 20010db800000001",
    "fd00::1, [2001:db8:0:1::6]:443, 20010db800000001",
    "2001:db8:0:2::7, 192.0.2.1, 20010db800000002"
  })
  void shouldBelieveOnlyTheEntryOfATrustedProxy(String peer, String forwarded, String key) {
    assertThat(ClientAddress.of(peer, List.of(forwarded), PROXIES)).isEqualTo(key);
  }
}
