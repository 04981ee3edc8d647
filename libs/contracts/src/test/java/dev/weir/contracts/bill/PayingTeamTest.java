package dev.weir.contracts.bill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TeamDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.testing.TestingCallers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PayingTeamTest {
  private static final WarehouseSettings SETTINGS =
      WarehouseSettings.newBuilder()
          .addTeams(TeamDefinition.newBuilder().setNamespace("sales").setRole("sellers"))
          .addTeams(TeamDefinition.newBuilder().setNamespace("ops").setRole("operators"))
          .build();

  private static String payer(String id, String dashboard, String... roles) {
    return PayingTeam.of(
        new MeteredWork(
            TestingCallers.user("default", id, id, roles),
            new Origin(Origin.Kind.DASHBOARD, dashboard, null),
            "main",
            Workload.QUERY,
            Instant.EPOCH,
            Duration.ZERO,
            null),
        SETTINGS);
  }

  private static Role creator(String name, String... objects) {
    Role.Builder role = Role.newBuilder().setName(name);
    for (String object : objects) {
      role.addGrantsBuilder().setObject(object).addPrivileges(Privilege.CREATE);
    }
    return role.build();
  }

  @Test
  void shouldAssignATableByTheMostSpecificUnsharedGrant() {
    List<Role> roles =
        List.of(
            creator("sellers", "shop", "shared"), creator("operators", "*", "shop.logs", "shared"));

    assertThat(PayingTeam.findByGrant("Shop.orders", SETTINGS, roles)).contains("sales");
    assertThat(PayingTeam.findByGrant("shop.logs.web", SETTINGS, roles)).contains("ops");
    assertThat(PayingTeam.findByGrant("shop2.orders", SETTINGS, roles)).isEmpty();
    assertThat(PayingTeam.findByGrant("shared.t", SETTINGS, roles)).isEmpty();
  }

  @Test
  void shouldPreferThePrincipalThenTheContentThenARole() {
    assertThat(payer(Teams.id("sales"), "ops/uptime")).isEqualTo("sales");
    assertThat(payer("ada", "ops/uptime", "sellers")).isEqualTo("ops");
    assertThat(payer("ada", "ops2/uptime", "sellers")).isEqualTo("sales");
    assertThat(payer("ada", "default/all", "sellers", "operators")).isEqualTo("ops");
    assertThat(payer("team/sales", "default/all")).isEqualTo(BillLine.NO_TEAM);
  }
}
