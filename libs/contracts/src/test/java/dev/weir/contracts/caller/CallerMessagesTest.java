package dev.weir.contracts.caller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.v1.CallerMessage;
import dev.weir.contracts.testing.TestingCallers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallerMessagesTest {
  private static final Caller ADA =
      TestingCallers.user("house", Ids.of("ada", 2), "Ada", Ids.of("sales", 1));

  private static Caller roundTrip(Caller caller) {
    return CallerMessages.decode(CallerMessages.encode(caller));
  }

  @Test
  void shouldRoundTripIdentityLimitsAndScope() {
    Caller full =
        ADA.viewedBy("root")
            .withAttributes(Map.of("region", List.of("north")))
            .withLimits(List.of("bob"))
            .asUnattended()
            .withoutHistory()
            .withSession("s")
            .withTransaction("t")
            .withTransactionStart(Instant.ofEpochMilli(7));

    assertThat(roundTrip(ADA)).isEqualTo(ADA);
    assertThat(roundTrip(full)).isEqualTo(full);
  }

  @Test
  void shouldNotSendTheKind() {
    assertThat(roundTrip(ADA.withKind(Caller.Kind.COMPONENT))).isEqualTo(ADA);
  }

  @Test
  void shouldRefuseAMessageWithoutAnId() {
    CallerMessage named = CallerMessage.newBuilder().setPrincipal("admin").setAdmin(true).build();

    assertThatThrownBy(() -> CallerMessages.decode(named))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("does not identify its caller");
  }
}
