package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.wire.MemoryBudget;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** The prepared statements and portals of a session, by name. Bounded. Not thread-safe. */
final class PreparedObjects {
  private static final int STATEMENTS_MAX = 1_000;
  private static final int PORTALS_MAX = 100;

  /** The approximate heap size of a parameter, beyond the bytes of its value. */
  private static final int PARAMETER_BYTES = 48;

  private record Entry<T>(T object, long bytes) {}

  private final Map<String, Entry<Prepared>> statements = new HashMap<>();
  private final Map<String, Entry<Portal>> portals = new HashMap<>();
  private final MemoryBudget.Account memory;

  PreparedObjects(MemoryBudget.Account memory) {
    this.memory = memory;
  }

  Prepared statement(String name) {
    return find(statements, name, "prepared statement", SqlState.INVALID_SQL_STATEMENT_NAME);
  }

  Portal portal(String name) {
    return find(portals, name, "portal", SqlState.INVALID_CURSOR_NAME);
  }

  private static <T> T find(Map<String, Entry<T>> all, String name, String noun, SqlState state) {
    Entry<T> entry = all.get(name);
    if (entry == null) {
      throw new PgException(state, noun + " \"" + name + "\" does not exist", null);
    }
    return entry.object;
  }

  void add(String name, Prepared statement) {
    requireFree(
        statements,
        name,
        "prepared statement",
        STATEMENTS_MAX,
        SqlState.DUPLICATE_PREPARED_STATEMENT);
    statements.put(name, charged(statement, name.length() + bytes(statement)));
  }

  /**
   * Adds a portal.
   *
   * @param valueBytes the length of its Bind message
   */
  void add(String name, Portal portal, long valueBytes) {
    requireFree(portals, name, "portal", PORTALS_MAX, SqlState.DUPLICATE_CURSOR);
    // A portal retains its statement even if the client closes that.
    portals.put(name, charged(portal, valueBytes + bytes(portal.prepared())));
  }

  private static long bytes(Prepared statement) {
    return statement.sql().length() + (long) statement.parameterCount() * PARAMETER_BYTES;
  }

  private <T> Entry<T> charged(T object, long bytes) {
    memory.reserve(bytes);
    return new Entry<>(object, bytes);
  }

  private static void requireFree(
      Map<String, ?> all, String name, String noun, int countMax, SqlState duplicate) {
    if (all.containsKey(name)) {
      throw new PgException(duplicate, noun + " \"" + name + "\" already exists", null);
    }
    if (all.size() >= countMax && !name.isEmpty()) {
      throw new PgException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the connection has " + countMax + " " + noun + "s, which is the limit",
          "Close those that you no longer need.");
    }
  }

  void closeStatement(String name) {
    Entry<Prepared> entry = statements.remove(name);
    if (entry != null) {
      memory.release(entry.bytes);
    }
  }

  void closePortal(String name) {
    Entry<Portal> entry = portals.remove(name);
    if (entry != null) {
      memory.release(entry.bytes);
      entry.object.close();
    }
  }

  /** Closes the named statements. */
  void closeStatements() {
    statements.keySet().stream()
        .filter(name -> !name.isEmpty())
        .toList()
        .forEach(this::closeStatement);
  }

  void closePortals() {
    closePortals(portal -> true);
  }

  void closePortals(Predicate<Portal> selected) {
    for (String name : List.copyOf(portals.keySet())) {
      if (selected.test(portal(name))) {
        closePortal(name);
      }
    }
  }

  /** Lists the cursors that DECLARE has created. */
  List<SqlCursor> cursors() {
    return portals.values().stream()
        .map(entry -> entry.object.declared())
        .filter(Objects::nonNull)
        .toList();
  }
}
