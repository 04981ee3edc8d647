package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A row filter that shows two users of one role the stores of their attribute and of an entitlement
 * table.
 */
final class EntitlementOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("changeEntitlement", 2, EntitlementOperations::changeEntitlement),
          new Operation("changeStoresAttribute", 2, EntitlementOperations::changeAttribute),
          new Operation("insertUnderEntitlements", 2, EntitlementOperations::insert),
          new Operation("renameEntitlementColumn", 1, EntitlementOperations::renameColumn));

  private static final String FILTER =
      "store IN (user_attribute('stores')) OR store IN (SELECT store FROM access WHERE seller = current_user)";

  private record Seller(String name, Client client, Set<Integer> attribute, Set<Integer> entitled) {
    boolean sees(int store) {
      return !attribute.isEmpty() && (attribute.contains(store) || entitled.contains(store));
    }
  }

  private static final class Model implements World.FamilyModel {
    private final String namespace;
    private final List<Seller> sellers = new ArrayList<>();
    private final List<Integer> sales = new ArrayList<>(List.of(0, 1, 2, 3));

    Model(World world) {
      namespace = world.name + "_stores";
      execute(world, "CREATE NAMESPACE @");
      execute(world, "CREATE TABLE @.sales AS SELECT range::INT AS store FROM range(4)");
      execute(world, "CREATE TABLE @.access (seller VARCHAR, store INT)");
      for (String user : List.of("north", "south")) {
        Seller seller =
            new Seller(
                world.principal(user),
                world.createUser(user, true),
                new TreeSet<>(),
                new TreeSet<>());
        setAttribute(world, seller, List.of(sellers.size()));
        sellers.add(seller);
      }
      Map<String, ?> grant =
          Map.of(
              "object",
              namespace + ".sales",
              "privileges",
              List.of("SELECT", "INSERT"),
              "rowFilter",
              FILTER);
      world
          .admin
          .put(
              "roles/" + world.principal("sellers"),
              Map.of(
                  "members", sellers.stream().map(Seller::name).toList(), "grants", List.of(grant)))
          .require();
    }

    void execute(World world, String sql) {
      world.admin.execute(sql.replace("@", namespace)).require();
    }

    Response read(Seller seller) {
      return seller.client().query("SELECT store FROM " + namespace + ".sales ORDER BY 1");
    }

    @Override
    public void verify(World world) {
      for (Seller seller : sellers) {
        Response response = read(seller);
        Violation.check(
            response
                .rows()
                .equals(sales.stream().filter(seller::sees).sorted().map(String::valueOf).toList()),
            "a user's rows differ from the entitlements",
            response);
      }
    }

    @Override
    public void delete(World world) {
      world.admin.delete("roles/" + world.principal("sellers"));
      world.admin.execute("DROP SCHEMA " + namespace + " CASCADE").okOr("COMMIT_CONFLICT");
    }
  }

  private EntitlementOperations() {}

  private static Model model(World world) {
    return world.model(Model.class, () -> new Model(world));
  }

  private static void setAttribute(World world, Seller seller, List<Integer> stores) {
    seller.attribute().clear();
    seller.attribute().addAll(stores);
    String change =
        stores.isEmpty()
            ? "UNSET ALL ATTRIBUTES"
            : seller.attribute().stream()
                .map(String::valueOf)
                .collect(Collectors.joining("', '", "SET ATTRIBUTES (stores = ('", "'))"));
    world.admin.execute("ALTER USER " + seller.name() + " " + change).require();
  }

  private static void changeAttribute(World world, Choices choices) {
    Model model = model(world);
    setAttribute(
        world,
        choices.any(model.sellers),
        choices.percent(25) ? List.of() : List.of(choices.between(0, 3), choices.between(0, 3)));
    model.verify(world);
  }

  private static void changeEntitlement(World world, Choices choices) {
    Model model = model(world);
    Seller seller = choices.any(model.sellers);
    int store = choices.between(0, 3);
    if (seller.entitled().remove(store)) {
      model.execute(
          world,
          "DELETE FROM @.access WHERE seller = '%s' AND store = %d"
              .formatted(seller.name(), store));
    } else {
      model.execute(
          world, "INSERT INTO @.access VALUES ('%s', %d)".formatted(seller.name(), store));
      seller.entitled().add(store);
    }
    model.verify(world);
  }

  private static void insert(World world, Choices choices) {
    Model model = model(world);
    Seller seller = choices.any(model.sellers);
    int store = choices.between(0, 3);
    Response response =
        seller
            .client()
            .execute("INSERT INTO %s.sales VALUES (%d)".formatted(model.namespace, store));
    Violation.check(
        response.okOr("PERMISSION_DENIED") == seller.sees(store),
        "the check of a written row differs from the entitlements",
        response);
    if (response.ok()) {
      model.sales.add(store);
    }
    model.verify(world);
  }

  /** Without its own column, the subquery would compare each row's store with itself. */
  private static void renameColumn(World world, Choices choices) {
    Model model = model(world);
    Seller seller = choices.any(model.sellers);
    model.execute(world, "ALTER TABLE @.access RENAME COLUMN store TO former");
    Response response = model.read(seller);
    Violation.check(
        response.code().equals("PERMISSION_DENIED"),
        "a table stays open although its filter's subquery lost a column",
        response);
    model.execute(world, "ALTER TABLE @.access RENAME COLUMN former TO store");
    model.verify(world);
  }
}
