package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.formats.RowFile;
import dev.weir.formats.source.TextOptions;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.duckdb.DuckDBConnection;

/**
 * Creates the reader for an input file of any format.
 *
 * @param run runs the readers' DuckDB queries
 * @param connection the DuckDB connection for those queries
 * @param work holds temporary files
 */
record InputFileReaderFactory(
    CancellableSqlRunner run, DuckDBConnection connection, StagedWork work) {

  /**
   * Opens a file for loading.
   *
   * @param known the expected column names, in lower case
   * @param rejects receives unreadable rows if the options allow skipping them
   * @throws WeirException BAD_INPUT_FILE, BAD_REQUEST, STATEMENT_NOT_SUPPORTED
   */
  InputFileReader open(
      Path file,
      LoadOptions.Format format,
      LoadOptions options,
      Set<String> known,
      RowFile.RejectListener rejects) {
    return open(
        file,
        format,
        options,
        known,
        rejects,
        options.rejectRows() ? RowFile.FaultPolicy.SKIP : RowFile.FaultPolicy.FAIL,
        false);
  }

  /** Like {@link #open}, for a preview, which may have only the beginning of the file. */
  InputFileReader preview(
      Path file,
      LoadOptions.Format format,
      LoadOptions options,
      Set<String> known,
      boolean partial) {
    RowFile.RejectListener none = (line, column, reason, row) -> {};
    return open(file, format, options, known, none, RowFile.FaultPolicy.REPORT, partial);
  }

  private InputFileReader open(
      Path file,
      LoadOptions.Format format,
      LoadOptions options,
      Set<String> known,
      RowFile.RejectListener rejects,
      RowFile.FaultPolicy faults,
      boolean partial) {
    if (format == LoadOptions.Format.PARQUET) {
      if (options.rejectRows()) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            FileOption.ON_ERROR.with("report", options.tool()) + " is not supported for Parquet",
            "Omit the option that skips unreadable rows: a Parquet file is loaded completely or"
                + " not at all.");
      }
      if ("skip".equalsIgnoreCase(options.text().get(FileOption.TOTALS))) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            FileOption.TOTALS.with("skip", options.tool()) + " is not supported for Parquet",
            "Omit the option, and delete the rows of totals after the load.");
      }
      try {
        return new ParquetReader(run, connection, work.include(file));
      } catch (IOException failure) {
        throw SqlFailures.of(failure);
      }
    }
    TextOptions text = TextOptions.of(options.text(), options.tool());
    Path copy = work.newPath("rows");
    boolean preview = faults == RowFile.FaultPolicy.REPORT;
    RowFile rows =
        switch (format) {
          case JSON -> RowFile.openJson(file, text, faults, partial, preview ? null : copy);
          case XLSX -> RowFile.openWorkbook(file, text, known, faults);
          default -> RowFile.open(file, text, known, faults);
        };
    return new RowFileReader(rows, () -> nestedTypes(rows), copy, rejects);
  }

  /** Lets DuckDB infer the types of the columns that contain JSON arrays and objects. */
  private Map<String, String> nestedTypes(RowFile rows) throws SQLException, InterruptedException {
    Path copy = work.newPath("nested");
    try {
      rows.copyNested(copy);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
    String relation =
        "read_json(%s, format = 'newline_delimited', compression = 'none', sample_size = -1)"
            .formatted(SqlText.string(copy.toString()));
    return MappedSource.describe(run, connection, "SELECT * FROM " + relation).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one));
  }
}
