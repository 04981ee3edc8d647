package dev.weir.engine.transaction;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.AddTransactionNoteRequest;
import dev.weir.contracts.meta.v1.RollbackTransactionResponse;
import dev.weir.contracts.meta.v1.RollbackTransactionResponse.Outcome;
import dev.weir.contracts.meta.v1.TransactionNote;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.ddl.TransactionRebase;
import dev.weir.engine.write.table.CatalogProvider;
import org.jspecify.annotations.Nullable;

/** Runs BEGIN, COMMIT, ROLLBACK and DISCARD TEMP. Thread-safe. */
public final class TransactionStatements {
  static final String OUTSIDE_HINT = "Run the statement before BEGIN or after COMMIT.";
  static final String RETRY_HINT = "The transaction was rolled back. Run it again from BEGIN.";

  private final MetaServiceCalls meta;
  private final CatalogProvider catalogs;
  private final @Nullable StagedFiles files;
  private final TransactionRebase rebase;

  /**
   * @param catalogs transactions are refused unless these are {@link ScopedCatalogs}, because any
   *     other catalog would commit each statement
   */
  public TransactionStatements(
      MetaServiceCalls meta, CatalogProvider catalogs, TransactionRebase rebase) {
    this.meta = meta;
    this.catalogs = catalogs;
    this.files = catalogs instanceof ScopedCatalogs scoped ? scoped.files() : null;
    this.rebase = rebase;
  }

  /** Implements {@link CommandRunner#enter}. */
  public CommandRunner.Activity enter(Caller caller) {
    if (caller.inTransaction()) {
      requireFiles();
    }
    return Scopes.has(caller) ? ScopeRenewal.start(meta, Scopes.of(caller)) : () -> {};
  }

  /** Throws STATEMENT_NOT_SUPPORTED if the caller's transaction cannot contain the statement. */
  public static void requireAllowed(Descriptor statement, Caller caller) {
    if (caller.inTransaction() && statement.transaction() == Descriptor.InTransaction.REFUSED) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          statement.kind() + " cannot run in a transaction, because it could not be rolled back",
          OUTSIDE_HINT);
    }
  }

  private StagedFiles requireFiles() {
    if (files == null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED, "the catalog does not support transactions");
    }
    return files;
  }

  /** Runs the statement. */
  public CommandOutput run(SessionCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    Caller caller = context.caller();
    if (!Scopes.has(caller)) {
      throw TemporaryNames.needsSession(command.kind());
    }
    return switch (command) {
      case BEGIN -> begin(caller);
      case COMMIT -> caller.inTransaction() ? commit(context, progress) : noTransaction(progress);
      case ROLLBACK ->
          caller.inTransaction() ? rollback(caller, progress) : noTransaction(progress);
      case DISCARD_TEMP -> {
        meta.call(stub -> stub.discardTemporaryTables(Scopes.of(caller)));
        yield CommandOutput.status("temporary tables dropped");
      }
    };
  }

  private CommandOutput begin(Caller caller) {
    requireFiles();
    if (caller.inTransaction()) {
      meta.call(stub -> stub.renewScope(Scopes.of(caller)));
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a transaction is already open, and transactions cannot be nested",
          "End it with COMMIT or ROLLBACK first.");
    }
    return new CommandOutput()
        .add(meta.call(stub -> stub.beginTransaction(Scopes.of(caller))).getTransaction());
  }

  private static CommandOutput noTransaction(Progress progress) {
    progress.warn(
        WarningCode.NO_EFFECT.of(
            "No transaction was open, so each earlier statement has committed on its own."));
    return CommandOutput.status("no transaction is open");
  }

  private CommandOutput commit(QueryContext context, Progress progress)
      throws InterruptedException {
    Caller caller = context.caller();
    TransactionCommit commit =
        new TransactionCommit(meta, catalogs, requireFiles(), rebase, context);
    try (CommandRunner.Activity renewal = enter(caller)) {
      commit.run();
    } catch (RuntimeException | InterruptedException failure) {
      RollbackTransactionResponse ended = end(caller, commit.isUndecided());
      if (ended.getOutcome() != Outcome.COMMITTED) {
        audit(ended.getAudited(), caller, progress);
        if (failure instanceof WeirException lost
            && lost.code() == ErrorCode.COMMIT_STATE_UNKNOWN) {
          throw new WeirException(
              ErrorCode.UNAVAILABLE, "the catalog did not complete the commit", RETRY_HINT, lost);
        }
        throw failure;
      }
    }
    audit(commit.notes().stream().anyMatch(TransactionNote::getAudited), caller, progress);
    WarningCode.SIDE_EFFECT.ofEach(commit.warnings()).forEach(progress::warn);
    progress.usage().recordCommitted(commit.notes());
    return CommandOutput.status("transaction committed");
  }

  /**
   * Rolls back after a failed COMMIT. That also stops a commit request in flight, so the response
   * settles an unknown outcome.
   *
   * @param sent whether a commit request may have been applied
   */
  private RollbackTransactionResponse end(Caller caller, boolean sent) {
    boolean interrupted = Thread.interrupted();
    try {
      return meta.call(stub -> stub.rollbackTransaction(Scopes.of(caller)));
    } catch (WeirException unreachable) {
      if (!sent) {
        return RollbackTransactionResponse.getDefaultInstance();
      }
      throw new WeirException(
          ErrorCode.COMMIT_STATE_UNKNOWN,
          "the connection to the catalog failed, so it is unknown whether COMMIT succeeded",
          "All changes were committed or none. Check one of the tables before trying again.",
          unreachable);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private CommandOutput rollback(Caller caller, Progress progress) {
    RollbackTransactionResponse ended =
        meta.call(stub -> stub.rollbackTransaction(Scopes.of(caller)));
    if (ended.getOutcome() == Outcome.COMMITTED) {
      throw new WeirException(
          ErrorCode.TRANSACTION_NOT_FOUND,
          "the transaction has already been committed",
          "RESTORE TABLE returns a table to an earlier snapshot.");
    }
    if (ended.getOutcome() != Outcome.ROLLED_BACK) {
      progress.warn(
          WarningCode.NO_EFFECT.of(
              "The transaction had already ended, for example after the idle timeout."));
    }
    audit(ended.getAudited(), caller, progress);
    return CommandOutput.status("transaction rolled back");
  }

  private static void audit(boolean audited, Caller caller, Progress progress) {
    if (audited) {
      progress.usage().auditAs("Transaction " + caller.scope().transaction());
    }
  }

  /**
   * Records a table that a write searched without finding rows, which stages no change. It may be
   * meant to migrate the values of a column, so COMMIT must not accept rows that it did not see.
   */
  public void recordSearch(String tableUuid, QueryContext context) {
    AddTransactionNoteRequest request =
        AddTransactionNoteRequest.newBuilder()
            .setScope(Scopes.of(context.caller()))
            .setNote(TransactionNote.newBuilder().setSearchedTable(tableUuid))
            .build();
    meta.call(stub -> stub.addTransactionNote(request));
  }

  /**
   * Hands the lineage of a successful statement to its transaction, which reports it on COMMIT. The
   * statement's change is already staged, so a failure is only a warning.
   */
  public void deferLineage(QueryContext context, Progress progress) {
    TransactionNote note = progress.usage().takeNote(context.writtenSql());
    if (note.getLineage().isEmpty() && !note.getAudited()) {
      return;
    }
    AddTransactionNoteRequest request =
        AddTransactionNoteRequest.newBuilder()
            .setScope(Scopes.of(context.caller()))
            .setNote(note)
            .build();
    try {
      if (meta.call(stub -> stub.addTransactionNote(request)).getLineageOmitted()) {
        progress.warn(
            WarningCode.INCOMPLETE.of(
                "The statement's lineage is not recorded: the transaction has too much."));
      }
    } catch (WeirException failure) {
      progress.warn(
          WarningCode.INCOMPLETE.of(
              "The statement's lineage is not recorded: " + failure.getMessage() + "."));
    }
  }
}
