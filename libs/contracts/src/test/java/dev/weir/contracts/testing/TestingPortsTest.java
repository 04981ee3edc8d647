package dev.weir.contracts.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class TestingPortsTest {
  @Test
  void shouldKeepPortsReservedWhileTheirServerIsDown() throws IOException {
    int port = TestingPorts.findFreeForWeir();

    new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();

    assertThat(TestingPorts.reserve(port)).isFalse();
    assertThat(TestingPorts.reserve(port + TestingPorts.FLIGHT_PORT_DISTANCE)).isFalse();
  }

  @Test
  void shouldNotReserveAPortOnWhichAServerListens() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(TestingPorts.reserve(server.getLocalPort())).isFalse();
    }
  }
}
