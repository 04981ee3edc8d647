package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The namespaces, users and reference model of one history. All names start with {@link #name}.
 *
 * <p>The administrator never publishes a secret value on purpose. Operations must preserve this,
 * because every secret that reaches a restricted user or a recipient counts as a leak.
 */
final class World {
  final SharedServer server;
  final long seed;

  /** The namespace of the protected tables, and the prefix of all other names. */
  final String name;

  /** The namespace in which the editor has every privilege, and that the reader can read. */
  final String sandbox;

  final List<String> log = Collections.synchronizedList(new ArrayList<>());
  final Client admin;

  /** Has SELECT on the tables, under a row filter and masks. */
  Client reader;

  /** Has the reader's policy, and also ALTER on the tables. */
  Client editor;

  /** Has only the privileges from {@link GrantOperations}. */
  Client visitor;

  final Map<String, Table> tables = new TreeMap<>();

  /** The most recently dropped table of each name. */
  final Map<String, Table> dropped = new TreeMap<>();

  final Policies policies = new Policies(this);
  final Resources resources = new Resources(this);

  /** Cleared by a step whose check was vacuous, such as a read that was refused. */
  boolean conclusive;

  private final Map<Class<?>, FamilyModel> models = new LinkedHashMap<>();
  private long counter = 100;

  /** The part of the model that belongs to one family of operations. */
  interface FamilyModel {
    /** Compares the server with the model at the end of a history. */
    default void verify(World world) {}

    /** Deletes the objects outside the namespaces that would slow down later histories. */
    default void delete(World world) {}
  }

  World(SharedServer server, long seed) {
    this.server = server;
    this.seed = seed;
    name = server.newWorldName();
    sandbox = name + "_sandbox";
    admin = new Client(server, "admin", server.adminToken(), false, log);
  }

  void create() {
    admin.execute("CREATE SCHEMA " + name).require();
    admin.execute("CREATE SCHEMA " + sandbox).require();
    reader = createUser("reader", true);
    editor = createUser("editor", true);
    visitor = createUser("visitor", false);
    policies.createAuditor();
    log.clear();
    log.add("setup");
    TableOperations.create(this, new Choices(new Step(TableOperations.ALL.getFirst(), seed, seed)));
  }

  Client createUser(String user, boolean restricted) {
    admin.post("users", Map.of("name", principal(user), "email", address(user))).require();
    String token = admin.post("tokens", Map.of("user", principal(user))).require().text("/token");
    return new Client(server, user, token, restricted, log);
  }

  /** Returns the name of a user or role on the server. */
  String principal(String user) {
    return name + user;
  }

  String address(String user) {
    return principal(user) + "@example.com";
  }

  /** Returns a number that is greater than all earlier ones. */
  long next() {
    return ++counter;
  }

  Table table(Choices choices) {
    return choices.focused(tables.values().stream());
  }

  Client restrictedUser(Choices choices) {
    return choices.oneOf(reader, editor);
  }

  /** Returns a family's model, which is created on first use. */
  <T extends FamilyModel> T model(Class<T> type, Supplier<T> factory) {
    return type.cast(models.computeIfAbsent(type, key -> factory.get()));
  }

  void verify() {
    for (Table table : tables.values()) {
      table.verify();
      PolicyOperations.read(reader, table);
    }
    models.values().forEach(model -> model.verify(this));
  }

  void delete() {
    resources.deleteAll();
    models.values().forEach(model -> model.delete(this));
    admin.execute("DROP SCHEMA " + sandbox + " CASCADE").okOr("COMMIT_CONFLICT");
    admin.execute("DROP SCHEMA " + name + " CASCADE").okOr("COMMIT_CONFLICT");
    policies.delete();
  }
}
