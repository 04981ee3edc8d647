package dev.weir.server.component;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DnsAddressResolverTest {
  @Test
  void shouldWaitForTheFirstLookup() {
    assertThat(DnsAddressResolver.of("localhost:7450").get()).contains("127.0.0.1:7450");
  }

  @Test
  void shouldReturnNoAddressesForAnUnknownName() {
    assertThat(DnsAddressResolver.of("unknown.invalid:7450").get()).isEmpty();
  }
}
