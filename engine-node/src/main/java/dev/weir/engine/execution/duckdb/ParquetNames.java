package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.mapping.MappedField;
import org.apache.iceberg.mapping.MappingUtil;
import org.apache.iceberg.mapping.NameMapping;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/**
 * Columns of Parquet files that lack Iceberg's field ids, as files have that were added to a table
 * as they were. They are found by the names that the table's name mapping gives them. Pure.
 */
public final class ParquetNames {
  /** The length of the footer, and the magic number. */
  private static final int END_BYTES = 8;

  private ParquetNames() {}

  /**
   * The columns of a file that has no field ids; null when it has them.
   *
   * @throws IOException when it cannot be read
   */
  public static @Nullable List<String> ofFileWithoutIds(Path path) throws IOException {
    List<SchemaElement> schema = schema(path);
    if (schema.stream().anyMatch(SchemaElement::isSetField_id)) {
      return null;
    }
    List<String> names = new ArrayList<>();
    int next = 1; // behind the root, which stands for the row
    while (next < schema.size()) {
      names.add(schema.get(next).getName());
      int open = 1;
      while (open > 0 && next < schema.size()) {
        open += schema.get(next++).getNum_children() - 1;
      }
    }
    return names.isEmpty() ? null : names;
  }

  private static List<SchemaElement> schema(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      byte[] end = new byte[END_BYTES];
      file.seek(Math.max(0, file.length() - END_BYTES));
      file.readFully(end);
      int length = ByteBuffer.wrap(end).order(ByteOrder.LITTLE_ENDIAN).getInt();
      if (length < 0 || length > file.length() - END_BYTES) {
        throw new IOException("it does not end like a Parquet file");
      }
      byte[] footer = new byte[length];
      file.seek(file.length() - END_BYTES - length);
      file.readFully(footer);
      return Util.readFileMetaData(new ByteArrayInputStream(footer), true).getSchema();
    }
  }

  /**
   * The names that a table gives to columns of such files; those that it has now, if it says none.
   */
  static NameMapping mapping(ResolvedTable table) {
    String said = table.metadata().property(TableProperties.DEFAULT_NAME_MAPPING, null);
    return said == null ? MappingUtil.create(table.schema()) : NameMappingParser.fromJson(said);
  }

  /**
   * What such files call a column; null when they lack it.
   *
   * @param mapped what the table's mapping says of the column
   * @param names of the files' columns
   */
  static @Nullable String find(
      ResolvedTable table, NestedField column, @Nullable MappedField mapped, List<String> names) {
    String name =
        mapped == null
            ? null
            : names.stream().filter(mapped.names()::contains).findFirst().orElse(null);
    if (name != null && isRenamedInside(mapped)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "column "
              + column.name()
              + " of "
              + table.name()
              + " has renamed fields, and files without field ids",
          "Rewrite those files with the engine that added them.");
    }
    return name;
  }

  private static boolean isRenamedInside(MappedField field) {
    return field.nestedMapping() != null
        && field.nestedMapping().fields().stream()
            .anyMatch(inner -> inner.names().size() > 1 || isRenamedInside(inner));
  }
}
