package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.postgres.PgOutputMessage.Attribute;
import dev.weir.engine.stream.postgres.PgOutputMessage.Begin;
import dev.weir.engine.stream.postgres.PgOutputMessage.Change;
import dev.weir.engine.stream.postgres.PgOutputMessage.Relation;
import dev.weir.engine.stream.postgres.PgOutputMessage.Tuple;
import dev.weir.engine.stream.postgres.TableDefinition.Column;
import dev.weir.engine.stream.source.PendingChanges;
import dev.weir.engine.write.segment.Operation;
import dev.weir.storage.iceberg.StreamOptions;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;

/**
 * Turns the decoded changes of one table into commits. When the changes cannot reproduce the table,
 * it gets a {@link #copyReason} and accepts no more. Not thread-safe.
 */
final class TableChanges implements AutoCloseable {
  private final Replication replication;
  private final ReplicaTable target;
  private final PendingChanges pending;
  private ReplicaLayout layout;
  private RowConverter converter;
  private ReplicaPosition committed;
  private boolean layoutChanged;

  /** The position after the last change that was decoded for this table. */
  private ReplicaPosition current = new ReplicaPosition(0, 0);

  private @Nullable Relation unverified;
  private @Nullable Backlog backlog;
  private @Nullable String copyReason;

  /**
   * The start of the uncommitted changes.
   *
   * @param lsn the slot must not be confirmed beyond this position
   * @param dueMillis when to commit, on the reader's clock
   */
  record Backlog(long lsn, Instant oldest, long dueMillis) {}

  /**
   * A transaction that is being decoded.
   *
   * @param previousLsn the position up to which earlier transactions were decoded
   * @param clockMillis when it arrived, on the reader's clock
   */
  record Transaction(Begin begin, long previousLsn, long clockMillis) {}

  TableChanges(Replication replication, ReplicaTable target) {
    this.replication = replication;
    this.target = target;
    this.pending = new PendingChanges(replication.context(), target.name(), target.table());
    this.layout = target.findLayout().orElseThrow();
    this.committed = target.position();
    this.converter = newConverter();
  }

  ReplicaTable target() {
    return target;
  }

  long oid() {
    return layout.source().oid();
  }

  PendingChanges pending() {
    return pending;
  }

  /** Returns null if there are no uncommitted changes. */
  @Nullable Backlog backlog() {
    return backlog;
  }

  /** Returns why the table must be copied again; null if it need not be. */
  @Nullable String copyReason() {
    return copyReason;
  }

  /** Notes the columns of the following changes, which matter only if one of them is new. */
  void describe(Relation relation) {
    unverified = relation;
  }

  void truncate(Transaction transaction) {
    if (accept(transaction)) {
      pending.builder().truncate();
    }
  }

  void add(Change change, Transaction transaction) throws InterruptedException {
    if (!accept(transaction) || !verifyRelation()) {
      return;
    }
    if (!change.insert() && layout.source().key().isEmpty()) {
      throw new WeirException(
          ErrorCode.PRIMARY_KEY_MISSING,
          "the publication contains an update or delete of %s, which has no primary key"
              .formatted(SourceCatalog.displayName(target.source())),
          "Add a primary key and drop the target table, or remove the table from the Stream.");
    }
    Supplier<String> position = () -> "LSN " + current;
    Tuple before = change.before();
    Tuple after = change.after();
    if (before != null && (after == null || completeAndCompareKeys(before, after))) {
      if (after != null && !after.unchanged().isEmpty()) {
        requireCopy(
            "the key of a row with a large value changed, and the value is in the WAL only with"
                + " REPLICA IDENTITY FULL");
        return;
      }
      converter.add(pending.builder(), Operation.DELETE, before, position);
    }
    if (after != null) {
      converter.add(pending.builder(), Operation.UPSERT, after, position);
    }
  }

  /**
   * Takes omitted values from the old row where it has them, and returns whether the key changed.
   */
  private boolean completeAndCompareKeys(Tuple before, Tuple after) {
    boolean keyChanged = false;
    for (int i = 0; i < after.values().size(); i++) {
      String old = before.values().get(i);
      if (after.unchanged().get(i) && old != null) {
        after.values().set(i, old);
        after.unchanged().clear(i);
      }
      keyChanged |=
          layout.source().isKey(layout.source().columns().get(i))
              && !Objects.equals(old, after.values().get(i));
    }
    return keyChanged;
  }

  /** Counts a change, and returns whether the table still lacks it. */
  private boolean accept(Transaction transaction) {
    long lsn = transaction.begin().commitLsn();
    current = new ReplicaPosition(lsn, lsn == current.lsn() ? current.changes() + 1 : 1);
    if (copyReason != null || !current.isAfter(committed)) {
      return false;
    }
    if (backlog == null && reloadTarget()) {
      // Multiples of the interval make tables with the same interval commit at the same position.
      long interval = StreamOptions.commitInterval(pending.table().properties()).toMillis();
      backlog =
          new Backlog(
              transaction.previousLsn(),
              transaction.begin().committed(),
              (transaction.clockMillis() / interval + 1) * interval);
    }
    return copyReason == null;
  }

  /** Loads the target's current schema, and returns whether changes still apply to it. */
  boolean reloadTarget() {
    Table table = target.reload();
    layout.findMismatch(table).ifPresent(this::requireCopy);
    if (copyReason != null) {
      return false;
    }
    pending.setTable(table);
    converter = newConverter();
    return true;
  }

  private RowConverter newConverter() {
    return new RowConverter(
        layout,
        pending.table().schema(),
        column -> replication.status().rounded(target.source(), column));
  }

  private boolean verifyRelation() throws InterruptedException {
    Relation relation = unverified;
    unverified = null;
    if (relation != null && !fits(relation)) {
      followDefinition();
      if (copyReason == null && !fits(relation)) {
        requireCopy("its columns or its key were different for a time");
      }
    }
    return copyReason == null;
  }

  /** Returns whether the relation has the known key and the first of the known columns. */
  private boolean fits(Relation relation) {
    TableDefinition source = layout.source();
    List<Attribute> attributes = relation.attributes();
    if (attributes.size() > source.columns().size()) {
      return false;
    }
    for (int i = 0; i < attributes.size(); i++) {
      Attribute attribute = attributes.get(i);
      Column column = source.columns().get(i);
      if (!attribute.name().equals(column.name())
          || attribute.typeOid() != column.typeOid()
          || attribute.typeModifier() != column.typeModifier()
          || !(relation.fullIdentity() || attribute.key() == source.isKey(column))) {
        return false;
      }
    }
    return true;
  }

  /** Reads the table's current definition, and adds new columns to the target. */
  void followDefinition() throws InterruptedException {
    if (copyReason != null) {
      return;
    }
    Optional<TableDefinition> found = replication.catalog().find(target.source());
    if (found.isEmpty() || found.get().problem() != null) {
      requireCopy("it could not be replicated for a time");
      return;
    }
    TableDefinition definition = found.get();
    if (definition.equals(layout.source())) {
      return;
    }
    replication.catalog().findCopyReason(layout.source(), definition).ifPresent(this::requireCopy);
    if (copyReason != null) {
      return;
    }
    layoutChanged = true;
    if (definition.columns().size() == layout.targets().size()) {
      layout = new ReplicaLayout(definition, layout.targets());
    } else {
      addColumns(definition);
    }
  }

  private void addColumns(TableDefinition definition) throws InterruptedException {
    ReplicaSchema schema =
        new ReplicaSchema(
            replication.context(),
            replication.control(),
            target.source(),
            target.name(),
            definition);
    if (!reloadTarget()) {
      return;
    }
    if (schema.onlyExtends(layout, pending.table().schema())) {
      layout = schema.apply(layout);
      var unused = reloadTarget();
    } else {
      requireCopy("the name of a new column is in use in " + target.name());
    }
  }

  private void requireCopy(String reason) {
    copyReason = reason;
    pending.discard();
  }

  /** Returns whether there is a layout to store although no row has changed. */
  boolean hasOnlyLayoutChange() {
    return layoutChanged && backlog == null;
  }

  /** Commits between transactions, when everything before {@code lsn} has been decoded. */
  void commit(long lsn) throws InterruptedException {
    commit(backlog == null ? committed : new ReplicaPosition(lsn, 0));
  }

  /** Commits in the middle of a transaction. */
  void commitPart() throws InterruptedException {
    commit(current);
  }

  private void commit(ReplicaPosition position) throws InterruptedException {
    // DDL that leaves no trace in the decoded messages may have changed their meaning.
    followDefinition();
    if (copyReason == null) {
      target.commit(pending, position, layout);
      committed = position;
      backlog = null;
      layoutChanged = false;
    }
  }

  @Override
  public void close() {
    pending.close();
  }
}
