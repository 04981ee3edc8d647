package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Map;

/** The visibility of the bill, and budgets of roles whose names are reused. */
final class BillOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("readBill", 1, BillOperations::readBill),
          new Operation("reuseBudgetedRole", 1, BillOperations::reuseRole));

  private BillOperations() {}

  private static void readBill(World world, Choices choices) {
    Response bill = world.restrictedUser(choices).get("bill?by=user").require();
    Violation.check(
        bill.body().path("groups").size() <= 1 && !bill.text("/groups/0/key").equals("admin"),
        "a user saw another user's share of the bill",
        bill);
  }

  private static void reuseRole(World world, Choices choices) {
    String role = world.principal("budgeted" + world.next());
    String path = "budgets/" + role;
    world.admin.execute("CREATE ROLE " + role).require();
    world.admin.put(path, Map.of("podHours", choices.between(0, 2), "refuse", true)).require();
    Response foreign = world.restrictedUser(choices).get(path);
    Violation.check(!foreign.ok(), "a user saw the budget of another role", foreign);
    world.admin.execute("DROP ROLE " + role).require();
    world.admin.execute("CREATE ROLE " + role).require();
    Response inherited = world.admin.get(path);
    Violation.check(!inherited.ok(), "a new role inherited a budget", inherited);
    world.admin.execute("DROP ROLE " + role).require();
  }
}
