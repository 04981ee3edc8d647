package dev.weir.engine.command.ddl;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.session.QueryContext;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.catalog.TableIdentifier;

/** Runs the statements on dynamic tables, and supplies their rules to general DDL. Thread-safe. */
public interface DynamicTableHandler {
  CommandOutput run(DynamicTableCommand command, QueryContext context, Progress progress)
      throws InterruptedException;

  /** Returns the CREATE statement of a relation; empty if it is not a dynamic table. */
  Optional<String> findCreateStatement(Relation relation);

  /** Throws STATEMENT_NOT_SUPPORTED unless the relation is a dynamic table. */
  void requireDynamic(Relation relation);

  /** Throws if the relation is a dynamic table that cannot have these options. */
  void checkOptions(Relation relation, Map<String, String> options);

  /**
   * Checks the rename of a table, and returns the step that lets its definition, if any, follow.
   */
  Runnable prepareRename(Relation table, TableIdentifier newName, Caller caller);
}
