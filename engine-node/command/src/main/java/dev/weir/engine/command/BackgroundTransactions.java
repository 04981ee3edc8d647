package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.transaction.ScopedCatalogs;
import dev.weir.engine.transaction.TransactionStatements;
import dev.weir.engine.write.ddl.TransactionRebase;
import dev.weir.engine.write.table.CatalogProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Opens SQL transactions for background work. Unlike those of a client, they have no idle timeout
 * while this process runs, and their BEGIN and COMMIT are not in the query history. Thread-safe.
 */
public final class BackgroundTransactions {
  private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(30);

  private final MetaServiceCalls meta;
  private final CatalogProvider catalogs;
  private final TransactionStatements statements;

  /**
   * @param committed the catalog outside of any transaction
   */
  public BackgroundTransactions(
      MetaServiceCalls meta, CatalogProvider committed, WriteServices writes) {
    this.meta = meta;
    this.catalogs = new ScopedCatalogs(committed, meta, writes.io());
    this.statements =
        new TransactionStatements(meta, catalogs, new TransactionRebase(writes.writer()));
  }

  public Open begin(Caller user) {
    Caller caller = user.withSession(UUID.randomUUID().toString());
    return new Open(
        caller.withTransaction(
            meta.call(stub -> stub.beginTransaction(Scopes.of(caller))).getTransaction()));
  }

  /** A transaction, which is rolled back unless it was committed. Not thread-safe. */
  public final class Open implements AutoCloseable {
    private final Caller caller;
    private final CommandRunner.Activity renewal;
    private boolean ended;

    private Open(Caller caller) {
      this.caller = caller;
      this.renewal = statements.enter(caller);
    }

    /** Returns the caller whose statements and change sets belong to the transaction. */
    public Caller caller() {
      return caller;
    }

    public Table loadTable(TableIdentifier name) {
      return catalogs.loadTable(name, caller);
    }

    public void commit() throws InterruptedException {
      ended = true;
      Instant now = Instant.now();
      QueryRequest request = QueryRequest.of(caller, "COMMIT", Origin.of(Origin.Kind.SYSTEM));
      statements.run(
          SessionCommand.COMMIT,
          new QueryContext(UUID.randomUUID().toString(), request, now, now.plus(COMMIT_TIMEOUT)),
          (rows, bytes, percent) -> {});
    }

    @Override
    public void close() {
      renewal.close();
      if (ended) {
        return;
      }
      boolean interrupted = Thread.interrupted();
      try {
        meta.call(stub -> stub.rollbackTransaction(Scopes.of(caller)));
      } catch (WeirException expected) {
        // Meta rolls the transaction back after its idle timeout.
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
