package dev.weir.server.component;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AddressesTest {
  @Test
  void shouldWaitForTheFirstLookup() {
    assertThat(Addresses.of("localhost:7450").get()).contains("127.0.0.1:7450");
  }

  @Test
  void shouldReturnNoAddressesForAnUnknownName() {
    assertThat(Addresses.of("unknown.invalid:7450").get()).isEmpty();
  }
}
