package dev.weir.engine.command.write;

import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.ddl.TableCreator;
import dev.weir.engine.write.ddl.TableReplacement;
import dev.weir.engine.write.dml.ComposedSql;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.dml.StagedQuery;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableDefinition;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Executes CREATE TABLE AS in this process. Thread-safe. */
record CreateAsExecutor(
    TableWriter writer, TableCreator creation, TableAccess access, SessionOpener sessions) {
  WriteResult run(
      TableCommand.CreateTableAs command, boolean replace, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.qualified(command.table(), context);
    if (!replace) {
      return createOnce(command, name, null, context, progress);
    }
    TableIdentifier exact = access.find(name, context).map(TableAccess::identifier).orElse(name);
    return writer
        .commits()
        .untilNoConflict(
            () -> creation.loadReplaced(exact, context),
            context,
            existing -> createOnce(command, exact, existing, context, progress));
  }

  private WriteResult createOnce(
      TableCommand.CreateTableAs command,
      TableIdentifier name,
      @Nullable Table existing,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    ComposedSql text = new ComposedSql().add(command.query());
    QueryContext bound = text.bind(context);
    OpenQuery query = StagedQuery.open(writer, sessions, bound, text, progress);
    List<String> columns = query.columns().stream().map(Map.Entry::getKey).toList();
    try (MappedSource source =
        query.mapTo(columns, Isolation.of(query.session().countReferences(name) > 0))) {
      query.reportLineage(progress, name, true, columns);
      TableDefinition definition = TableDefinition.derived(query.columns(), command.clauses());
      if (existing != null) {
        return new TableReplacement(writer, creation, name, existing, definition, bound)
            .write(source, LoadRecord.NONE, progress);
      }
      Transaction transaction = creation.begin(name, definition, context);
      return creation.finish(
          transaction, () -> writer.create(transaction, source, LoadRecord.NONE, bound, progress));
    }
  }
}
