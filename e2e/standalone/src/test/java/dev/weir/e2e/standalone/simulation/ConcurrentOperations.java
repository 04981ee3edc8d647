package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Races and transactions. Some serial order of the successful writes must explain the table. */
final class ConcurrentOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("race", 4, ConcurrentOperations::race),
          new Operation("transaction", 1, ConcurrentOperations::transaction),
          new Operation("overtakenTransaction", 2, ConcurrentOperations::overtakenTransaction),
          new Operation("ddlBesideStream", 1, ConcurrentOperations::ddlBesideStream));

  private static final String[] CONFLICTS = {"COMMIT_CONFLICT", "PRIMARY_KEY_DUPLICATE"};

  private static final List<Change.Generator> BY_KEY =
      List.of(
          RowOperations::insert,
          RowOperations::update,
          RowOperations::delete,
          RowOperations::upsert,
          RowOperations::merge);
  private static final List<Change.Generator> WHOLE_TABLE =
      List.of(RowOperations::insertCount, RowOperations::updateAll, RebuildOperations::rebuild);
  private static final List<Change.Generator> STREAMED =
      List.of(StreamOperations::upsert, StreamOperations::delete);
  private static final List<Change.Generator> MAINTENANCE =
      List.of(
          SnapshotOperations::compact,
          ColumnOperations::changeMetadata,
          RebuildOperations::rebuild);
  private static final List<Change.Generator> DDL =
      List.of(
          ColumnOperations::add,
          ColumnOperations::rename,
          ColumnOperations::drop,
          ColumnOperations::migrate,
          RebuildOperations::toggleKey);

  private ConcurrentOperations() {}

  private static void race(World world, Choices choices) {
    Table table = world.table(choices);
    List<Change> changes = new ArrayList<>();
    Change.Generator generator = choices.any(choices.oneOf(BY_KEY, WHOLE_TABLE));
    for (int count = choices.between(2, 3); count > 0; count--) {
      changes.add(generator.generate(world, table, choices));
      if (choices.percent(75)) {
        generator = choices.any(choices.oneOf(BY_KEY, BY_KEY, WHOLE_TABLE, STREAMED, MAINTENANCE));
      }
    }
    List<Consumer<TableState>> committed =
        Concurrently.map(
                changes,
                changes.size(),
                change ->
                    Optional.of(change).filter(sent -> sent.send(world, table).okOr(CONFLICTS)))
            .stream()
            .flatMap(Optional::stream)
            .map(Change::effect)
            .toList();
    world.conclusive = committed.size() > 1;
    table.verifyOneOf(inEveryOrder(table.state, committed));
  }

  /** Changes all tables, and commits or rolls back. No change is visible before the commit. */
  private static void transaction(World world, Choices choices) {
    Map<Table, Change> changes = new LinkedHashMap<>();
    world
        .tables
        .values()
        .forEach(table -> changes.put(table, transactionBody(world, table, choices)));
    Transaction transaction = Transaction.begin(world.admin);
    transaction
        .execute(changes.values().stream().flatMap(change -> change.statements().stream()).toList())
        .require();
    world.table(choices).verify();
    world.conclusive = false;
    if (choices.percent(25)) {
      transaction.rollBack();
    } else if (transaction.commit().okOr("COMMIT_CONFLICT")) {
      changes.forEach((table, change) -> change.effect().accept(table.state));
      world.conclusive = true;
    }
    changes.keySet().forEach(Table::verify);
  }

  /** Lets another client write between a transaction's statements and its commit. */
  private static void overtakenTransaction(World world, Choices choices) {
    Table table = world.table(choices);
    Change inside = transactionBody(world, table, choices);
    Change outside =
        choices
            .any(choices.oneOf(BY_KEY, STREAMED, STREAMED, MAINTENANCE))
            .generate(world, table, choices);
    Transaction transaction = Transaction.begin(world.admin);
    transaction.execute(inside.statements()).require();
    outside.send(world, table).require();
    boolean committed = transaction.commit().okOr(CONFLICTS);
    table.verifyOneOf(
        inEveryOrder(
            table.state,
            committed ? List.of(outside.effect(), inside.effect()) : List.of(outside.effect())));
  }

  /** A transaction that reads no rows must commit, however busy the table is. */
  private static void ddlBesideStream(World world, Choices choices) {
    Table table = world.table(choices);
    Change batch = StreamOperations.upsert(world, table, choices);
    Change ddl =
        choices.percent(50)
            ? ColumnOperations.changeMetadata(world, table, choices)
            : ColumnOperations.rename(world, table, choices);
    Transaction transaction = Transaction.begin(world.admin);
    transaction.execute(ddl.statements()).require();
    batch.commit(world, table);
    table.awaitBacklog();
    transaction.commit().require();
    ddl.effect().accept(table.state);
    table.verify();
  }

  private static Change transactionBody(World world, Table table, Choices choices) {
    Change first = choices.any(BY_KEY).generate(world, table, choices);
    Change last =
        choices.any(choices.oneOf(BY_KEY, WHOLE_TABLE, DDL)).generate(world, table, choices);
    return choices.percent(50)
        ? last
        : Change.of(
            Stream.concat(first.statements().stream(), last.statements().stream()).toList(),
            first.effect().andThen(last.effect()));
  }

  private static List<TableState> inEveryOrder(
      TableState start, List<Consumer<TableState>> effects) {
    if (effects.isEmpty()) {
      return List.of(start);
    }
    List<TableState> results = new ArrayList<>();
    for (int first = 0; first < effects.size(); first++) {
      List<Consumer<TableState>> rest = new ArrayList<>(effects);
      TableState state = start.copy();
      rest.remove(first).accept(state);
      results.addAll(inEveryOrder(state, rest));
    }
    return results;
  }
}
