package dev.weir.engine.session;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.lineage.QuerySources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** The query of a write, if an engine other than DuckDB runs it. */
@FunctionalInterface
public interface RowSource {
  /**
   * Runs the query and stores its rows.
   *
   * @param newFile supplies paths in the statement's staging directory
   * @throws IOException if a file cannot be written
   */
  StagedRows stage(Supplier<Path> newFile) throws IOException;

  /**
   * The result of a query.
   *
   * @param files at least one Parquet file, whose columns are named c0, c1 and so on
   */
  record StagedRows(List<ResultColumn> columns, List<Path> files, QuerySources sources) {}
}
