package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.QueryStatus;

/** A statement that starts or ends a transaction, or drops a session's temporary tables. */
public enum SessionCommand implements Command {
  /**
   * {@code BEGIN} or {@code START TRANSACTION}. Returns the ID in the column {@code transaction}.
   */
  BEGIN(QueryStatus.BEGIN_KIND),
  /** {@code COMMIT} or {@code END}. */
  COMMIT(QueryStatus.COMMIT_KIND),
  /** {@code ROLLBACK} or {@code ABORT}. */
  ROLLBACK(QueryStatus.ROLLBACK_KIND),
  /** {@code DISCARD TEMP}. */
  DISCARD_TEMP("DISCARD TEMP");

  private final String kind;

  SessionCommand(String kind) {
    this.kind = kind;
  }

  @Override
  public String kind() {
    return kind;
  }
}
