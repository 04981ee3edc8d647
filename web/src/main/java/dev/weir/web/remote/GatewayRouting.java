package dev.weir.web.remote;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Chooses the gateway for a principal's queries. Every web server must choose the same one, because
 * only the gateway that accepted a query holds its state, result and uploads. Uses rendezvous
 * hashing (Thaler and Ravishankar, 1998), so adding or removing a gateway reroutes only the
 * principals assigned to that gateway. Pure functions.
 */
final class GatewayRouting {
  private GatewayRouting() {}

  /** Sorts {@code gateways} in order of preference for the principal. */
  static List<String> inOrder(String tenant, String principal, List<String> gateways) {
    return gateways.stream()
        .sorted(
            Comparator.<String>comparingLong(
                    gateway -> weight(tenant + "/" + principal + "@" + gateway))
                .reversed()
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  private static long weight(String text) {
    CRC32C sum = new CRC32C();
    sum.update(text.getBytes(StandardCharsets.UTF_8));
    // Similar strings have similar checksums, so spread them with Knuth's multiplicative hash.
    return (sum.getValue() * 0x9E3779B97F4A7C15L) >>> 1;
  }
}
