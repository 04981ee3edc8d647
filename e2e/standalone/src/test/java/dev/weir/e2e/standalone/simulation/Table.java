package dev.weir.e2e.standalone.simulation;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The model of a protected table: its identity, its present state and its known snapshots. */
final class Table {
  private final World world;

  String name;
  TableState state;

  final Set<String> formerNames = new TreeSet<>();

  /** The states by snapshot ID, oldest first. */
  final Map<String, Snapshot> snapshots = new LinkedHashMap<>();

  final Map<String, Snapshot> tags = new TreeMap<>();

  /** Every name under which a commit has stored secret values. */
  final Set<String> secretNames = new TreeSet<>();

  /** Whether acknowledged rows may be unapplied. The state already includes them. */
  boolean backlog;

  /** Whether the table has received streamed rows, and so gets commits in the background. */
  boolean streamed;

  boolean grantedToVisitor;

  /** A snapshot that was current at the time {@code seen}. */
  record Snapshot(String id, Instant seen, TableState state) {}

  Table(World world, String name, TableState state) {
    this.world = world;
    this.name = name;
    this.state = state;
    secretNames.addAll(state.secretNames());
  }

  String sqlName() {
    return world.name + "." + name;
  }

  void awaitBacklog() {
    if (backlog && state.keyed) {
      world.admin.send("POST", "tables/" + sqlName() + "/rows?wait=visible", "").require();
    }
    backlog = false;
  }

  /** Compares the table with the model, and returns its current snapshot. */
  Snapshot verify() {
    return verifyOneOf(List.of(state));
  }

  /** Requires the table to equal one of the states, and continues with that state. */
  Snapshot verifyOneOf(List<TableState> candidates) {
    state = candidates.getFirst();
    awaitBacklog();
    Response response = world.admin.query("SELECT * FROM " + sqlName());
    List<String> rows = response.rows().stream().sorted().toList();
    List<TableState> matches =
        candidates.stream().filter(candidate -> candidate.render().equals(rows)).toList();
    if (!matches.isEmpty()) {
      state = matches.getFirst();
      // The rows do not show which of the matching orders happened.
      matches.forEach(match -> state.tombstones.entrySet().retainAll(match.tombstones.entrySet()));
    }
    Violation.check(
        response.columns().equals(state.names()),
        "the columns differ from the model",
        response.columns() + " instead of " + state.names());
    Violation.checkRows(
        rows,
        state.render(),
        candidates.size() == 1
            ? "the table differs from the model"
            : "no order of the writes explains the table");
    secretNames.addAll(state.secretNames());
    Snapshot current =
        new Snapshot(response.text("/stats/tables/0/snapshotId"), Instant.now(), state.copy());
    // A table that was created or replaced without rows has no current snapshot.
    if (!current.id().isEmpty()) {
      snapshots.putIfAbsent(current.id(), current);
    }
    return current;
  }

  @Override
  public String toString() {
    return name;
  }
}
