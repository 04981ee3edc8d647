package dev.weir.web.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Caller.Kind;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.ApiHeaders;
import dev.weir.contracts.testing.TestingCallers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallerKindsTest {
  private static final ComponentToken TOKEN = ComponentToken.of("0123456789abcdef".repeat(2));
  private static final CallerKinds KINDS = new CallerKinds(TOKEN);
  private static final Caller ADMIN = Caller.service("default");

  @Test
  void shouldRecognizeAComponentOnlyByItsToken() {
    Map<String, String> proof = Map.of(ComponentToken.HTTP_HEADER, TOKEN.authorization());
    Map<String, String> claim = Map.of(ComponentToken.HTTP_HEADER, "gateway");

    assertThat(KINDS.classify(ADMIN, proof::get)).isEqualTo(Kind.COMPONENT);
    assertThat(KINDS.classify(ADMIN, claim::get)).isEqualTo(Kind.REGULAR);
    assertThat(KINDS.classify(ADMIN, _ -> null)).isEqualTo(Kind.REGULAR);
    assertThat(new CallerKinds(null).classify(ADMIN, proof::get)).isEqualTo(Kind.REGULAR);
  }

  @Test
  void shouldRecognizeOnlyTheBuiltInAdministratorAndTeamsAsReconcilers() {
    Map<String, String> claim = Map.of(ApiHeaders.RECONCILER, "true");

    assertThat(List.of(ADMIN, TestingCallers.user("default", Teams.id("sales"), "")))
        .extracting(caller -> KINDS.classify(caller, claim::get))
        .containsOnly(Kind.RECONCILER);
    assertThat(
            List.of(
                TestingCallers.admin("default", "root", ""),
                TestingCallers.user("default", Ids.of(Teams.principal("sales"), 1), ""),
                ADMIN.viewedBy("root")))
        .extracting(caller -> KINDS.classify(caller, claim::get))
        .containsOnly(Kind.REGULAR);
  }
}
