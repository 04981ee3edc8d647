package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;

/** The acceptance step for the bill. */
final class WholeBill {
  private WholeBill() {}

  /** Compares the billed pod time with the operator's count and with the pods' lifetimes. */
  static void compareWithPodTime(AcceptanceRestClient admin, PodTarget pods) throws Exception {
    JsonNode status = pods.get("ComputeCluster", "default").path("status");
    double counted = status.at("/usage/podSeconds").asDouble();
    double billed =
        admin
            .call("GET", "/api/v1/bill?by=team&cluster=default", null)
            .path("groups")
            .valueStream()
            .mapToDouble(group -> group.at("/share/podSeconds").asDouble())
            .sum();
    assertThat(counted).isPositive();
    assertThat(billed / counted).isBetween(0.98, 1.02);

    Instant until = Instant.parse(status.at("/usage/time").asText());
    double lived = pods.lifetimes().sumSeconds(status.path("selector").asText(), until);
    assertThat(billed / lived).as("%s s billed, %s s run", billed, lived).isBetween(0.98, 1.02);
  }
}
