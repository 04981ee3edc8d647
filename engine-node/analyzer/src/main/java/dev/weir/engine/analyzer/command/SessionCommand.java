package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.Descriptor.InTransaction;

/** A statement that starts or ends a transaction, or drops a session's temporary tables. */
public enum SessionCommand implements WarehouseCommand {
  /**
   * {@code BEGIN} or {@code START TRANSACTION}. Returns the ID in the column {@code transaction}.
   */
  BEGIN(QueryStatus.BEGIN_KIND, "transaction", InTransaction.CONTROL),
  /** {@code COMMIT} or {@code END}. */
  COMMIT(QueryStatus.COMMIT_KIND, "status", InTransaction.CONTROL),
  /** {@code ROLLBACK} or {@code ABORT}. */
  ROLLBACK(QueryStatus.ROLLBACK_KIND, "status", InTransaction.CONTROL),
  /** {@code DISCARD TEMP}. */
  DISCARD_TEMP("DISCARD TEMP", "status", InTransaction.REFUSED);

  private final String kind;
  private final String column;
  private final InTransaction transaction;

  SessionCommand(String kind, String column, InTransaction transaction) {
    this.kind = kind;
    this.column = column;
    this.transaction = transaction;
  }

  @Override
  public Descriptor descriptor() {
    Target target = this == COMMIT ? new Target.Staged() : Target.NONE;
    return Descriptor.session(
        kind, ResultShape.value(column), StatementEffect.UNREPEATABLE, transaction, target);
  }
}
