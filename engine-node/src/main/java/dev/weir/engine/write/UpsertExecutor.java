package dev.weir.engine.write;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand.Insert;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.QuerySource.OpenQuery;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.types.Types;

/**
 * Executes INSERT … ON CONFLICT. A query joins the new rows with the table to compute the resulting
 * rows. These replace the rows with the same keys in one commit. If the table changed concurrently,
 * the whole statement is retried. Thread-safe.
 */
public final class UpsertExecutor {
  private static final int LOCK_STRIPES = 64;

  /**
   * Striped locks that serialize this process's upserts to the same table, which would otherwise
   * conflict.
   */
  private final List<Lock> locks =
      Stream.generate(() -> (Lock) new ReentrantLock(true)).limit(LOCK_STRIPES).toList();

  private final RowReplacement replacement;
  private final CatalogProvider catalogs;
  private final SessionOpener sessions;
  private final int attemptsMax;

  /**
   * @param attemptsMax the maximum number of attempts when commits conflict
   */
  public UpsertExecutor(
      RowReplacement replacement,
      CatalogProvider catalogs,
      SessionOpener sessions,
      int attemptsMax) {
    this.replacement = replacement;
    this.catalogs = catalogs;
    this.sessions = sessions;
    this.attemptsMax = attemptsMax;
  }

  public WriteResult run(Insert insert, Relation relation, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.identifier(relation);
    if (!insert.conflict().assignments().isEmpty()) {
      TableAccess.requirePrivilege(relation, Privilege.UPDATE, context.caller());
    }
    RowPolicyCheck.requireUnrestricted(relation);
    Lock lock = locks.get(Math.floorMod(name.hashCode(), LOCK_STRIPES));
    lock.lockInterruptibly();
    try {
      return runUntilCommitted(name, insert, context, progress);
    } finally {
      lock.unlock();
    }
  }

  private WriteResult runUntilCommitted(
      TableIdentifier name, Insert insert, QueryContext context, Progress progress)
      throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      Table table = VerifiedCommits.load(catalogs, name, context);
      try {
        return runOnce(table, name, insert, context, progress);
      } catch (WeirException failure) {
        throw new InsertRows(insert, TableLayout.of(table)).explain(failure, sessions, context);
      } catch (RuntimeException failure) {
        if (!CommitFailures.isConflict(failure) || attempt >= attemptsMax) {
          throw CommitFailures.of(failure, "commit to " + name);
        }
      }
    }
  }

  private WriteResult runOnce(
      Table table, TableIdentifier name, Insert insert, QueryContext context, Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    RowReplacement.requireKey(layout);
    List<String> columns = InsertColumns.of(insert, layout);
    InsertRows values = new InsertRows(insert, layout);
    ComposedSql rows = values.addTo(new ComposedSql());
    OpenQuery given = open(rows, rows.bind(context), progress);
    InsertColumns.requireMatching(columns, given);
    given.session().close();
    UpsertStatement statement =
        new UpsertStatement(name, insert, insert.conflict(), columns, values, layout);
    ComposedSql text = statement.query();
    QueryContext bound = text.bind(context);
    OpenQuery query = open(text, bound, progress);
    List<String> all = layout.schema().columns().stream().map(Types.NestedField::name).toList();
    try (MappedSource source = query.mapTo(all)) {
      query.reportLineage(progress, name, false, all);
      if (!query.isPinnedTo(name, table.currentSnapshot())) {
        throw new CommitFailedException("the table has changed since the statement was planned");
      }
      return replacement.replaceIfUnchanged(table, source, bound, progress);
    }
  }

  private OpenQuery open(ComposedSql text, QueryContext bound, Progress progress)
      throws InterruptedException {
    return QuerySource.open(sessions, bound, text, new CancellableSqlRunner(bound, progress));
  }
}
