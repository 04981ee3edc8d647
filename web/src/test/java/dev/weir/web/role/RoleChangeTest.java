package dev.weir.web.role;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import org.junit.jupiter.api.Test;

class RoleChangeTest {
  @Test
  void shouldNameWhatWasAddedChangedAndRemoved() {
    Grant.Builder orders =
        Grant.newBuilder().setObject("shop.orders").addPrivileges(Privilege.SELECT);
    Role before =
        role(
            "reader",
            orders.clone().setRowFilter("region = 'North'").putColumnMasks("card", "NULL"));
    Role after =
        role(
            "editor",
            orders.clone().setRowFilter("region = 'South'").addPrivileges(Privilege.INSERT));

    assertThat(RoleChange.describe(before, after))
        .isEqualTo(
            "WarehouseRole sales: added member editor, INSERT on shop.orders; changed row filter on shop.orders;"
                + " removed member reader, mask on shop.orders.card");
    assertThat(RoleChange.describe(after, after)).isEqualTo("WarehouseRole sales");
  }

  private static Role role(String member, Grant.Builder grant) {
    return Role.newBuilder().setName("sales").addMembers(member).addGrants(grant).build();
  }
}
