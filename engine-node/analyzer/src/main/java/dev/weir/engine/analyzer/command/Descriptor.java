package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.StatementEffect;
import java.util.List;
import java.util.Set;

/**
 * The properties of a statement. Code that treats statements differently reads them here, rather
 * than testing a statement's class or kind. Immutable.
 *
 * @param kind shown to clients and in the query history, such as {@code CREATE TABLE}
 */
public record Descriptor(
    String kind,
    ResultShape result,
    StatementEffect effect,
    InTransaction transaction,
    Audit audit,
    History history,
    Target target,
    Retry retry,
    Execution execution) {
  /** Describes every query. Its columns and sources are known only after analysis. */
  public static final Descriptor QUERY =
      reading(
          "SELECT",
          new ResultShape(List.of(), List.of(), true, null),
          Target.NONE,
          new Execution(Set.of(), Sources.NONE, true, null));

  /** Describes a query that calls {@code nextval} or {@code setval}. */
  public static final Descriptor SEQUENCE_QUERY =
      new Descriptor(
          QUERY.kind,
          new ResultShape(List.of(), List.of(), true, "SELECT #"),
          StatementEffect.UNREPEATABLE,
          QUERY.transaction,
          QUERY.audit,
          QUERY.history,
          QUERY.target,
          QUERY.retry,
          QUERY.execution);

  /** Whether a transaction can contain a statement. */
  public enum InTransaction {
    /** All effects of the statement go through the transaction's catalog. */
    ALLOWED,
    /** The statement could not be rolled back. */
    REFUSED,
    /** The statement begins or ends a transaction, which may have expired. */
    CONTROL
  }

  /** How the query history records a statement. */
  public enum History {
    FULL,
    /** The text of a failed statement is redacted, because it may contain a password. */
    REDACTED,
    /** Only failures are recorded, because reconcilers repeat the statement every few seconds. */
    POLLED
  }

  /** The concurrent change after which a statement runs again instead of failing. */
  public enum Retry {
    NEVER,
    IF_CHANGED,
    IF_CHANGED_OR_CREATED,
    IF_CHANGED_OR_DROPPED;

    static Retry ofCreate(boolean acceptsExisting) {
      return acceptsExisting ? IF_CHANGED_OR_CREATED : NEVER;
    }
  }

  /** Describes a statement that lists metadata, with columns as in {@link ResultShape#rows}. */
  static Descriptor listing(String kind, Target target, String columns) {
    return reading(kind, ResultShape.rows(columns), target, Execution.GATEWAY);
  }

  /** Describes a statement that changes nothing. */
  static Descriptor reading(String kind, ResultShape result, Target target, Execution execution) {
    return new Descriptor(
        kind,
        result,
        StatementEffect.READ_ONLY,
        InTransaction.ALLOWED,
        Audit.NONE,
        History.FULL,
        target,
        Retry.NEVER,
        execution);
  }

  /** Describes a statement that changes a definition in the gateway and returns a status. */
  static Descriptor ddl(
      String kind, InTransaction transaction, Audit audit, Target target, Retry retry) {
    return new Descriptor(
        kind,
        ResultShape.STATUS,
        StatementEffect.UNREPEATABLE,
        transaction,
        audit,
        History.FULL,
        target,
        retry,
        Execution.GATEWAY);
  }

  /** Describes DDL that a transaction can contain, and that is audited with its text. */
  static Descriptor transactionalDdl(String kind, Target target, Retry retry) {
    return ddl(kind, InTransaction.ALLOWED, Audit.TEXT, target, retry);
  }

  /** Describes DDL that cannot be rolled back and is not retried. */
  static Descriptor immediateDdl(String kind, Audit audit, Target target) {
    return ddl(kind, InTransaction.REFUSED, audit, target, Retry.NEVER);
  }

  /** Describes a statement that changes the rows of a table in one commit. */
  static Descriptor dml(
      String kind, ResultShape result, Audit audit, Target.Table target, Execution execution) {
    return new Descriptor(
        kind,
        result,
        StatementEffect.DEDUPLICATED,
        InTransaction.ALLOWED,
        audit,
        History.FULL,
        target,
        Retry.NEVER,
        execution);
  }

  /** Describes an operation that cannot be rolled back, and that redefines no object. */
  static Descriptor operation(
      String kind, ResultShape result, StatementEffect effect, Audit audit, Execution execution) {
    return new Descriptor(
        kind,
        result,
        effect,
        InTransaction.REFUSED,
        audit,
        History.FULL,
        Target.NONE,
        Retry.NEVER,
        execution);
  }

  /** Describes a statement with the settings of an external system. It cannot be rolled back. */
  static Descriptor external(String kind, ResultShape result, Audit audit, Target target) {
    return new Descriptor(
        kind,
        result,
        StatementEffect.UNREPEATABLE,
        InTransaction.REFUSED,
        audit,
        History.REDACTED,
        target,
        Retry.NEVER,
        Execution.GATEWAY);
  }

  /** Describes a statement that changes the state of the caller's session. */
  static Descriptor session(
      String kind,
      ResultShape result,
      StatementEffect effect,
      InTransaction transaction,
      Target target) {
    return new Descriptor(
        kind,
        result,
        effect,
        transaction,
        Audit.NONE,
        History.FULL,
        target,
        Retry.NEVER,
        Execution.GATEWAY);
  }

  /** Returns whether a driver without autocommit must begin its transaction for the statement. */
  public boolean needsTransaction() {
    return effect.writes() && transaction != InTransaction.REFUSED;
  }

  /** Returns PostgreSQL's command tag, from which drivers read the number of changed rows. */
  public String commandTag(long rows) {
    return result.tag() == null
        ? kind.replace("NAMESPACE", "SCHEMA")
        : result.tag().replace("#", Long.toString(rows));
  }
}
