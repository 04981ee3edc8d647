package dev.weir.engine.execution.scan;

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
 * Matches columns of Parquet files that lack Iceberg field IDs, such as files added to a table
 * without being rewritten. The columns are matched through the table's name mapping. Stateless.
 */
public final class ParquetNames {
  /** Size of the file trailer: the footer length and the magic number. */
  private static final int TRAILER_BYTES = 8;

  private ParquetNames() {}

  /**
   * Returns the top-level column names of a file without field IDs, or null if the file has IDs.
   *
   * @throws IOException if the file cannot be read
   */
  public static @Nullable List<String> ofFileWithoutIds(Path path) throws IOException {
    List<SchemaElement> schema = schema(path);
    if (schema.stream().anyMatch(SchemaElement::isSetField_id)) {
      return null;
    }
    List<String> names = new ArrayList<>();
    int next = 1; // skip the schema's root element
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
      byte[] end = new byte[TRAILER_BYTES];
      file.seek(Math.max(0, file.length() - TRAILER_BYTES));
      file.readFully(end);
      int length = ByteBuffer.wrap(end).order(ByteOrder.LITTLE_ENDIAN).getInt();
      if (length < 0 || length > file.length() - TRAILER_BYTES) {
        throw new IOException("the file has no valid Parquet footer");
      }
      byte[] footer = new byte[length];
      file.seek(file.length() - TRAILER_BYTES - length);
      file.readFully(footer);
      return Util.readFileMetaData(new ByteArrayInputStream(footer), true).getSchema();
    }
  }

  /** Returns the table's name mapping, or a mapping of its current column names if it has none. */
  static NameMapping mapping(ResolvedTable table) {
    String json = table.metadata().property(TableProperties.DEFAULT_NAME_MAPPING, null);
    return json == null ? MappingUtil.create(table.schema()) : NameMappingParser.fromJson(json);
  }

  /**
   * Returns the name under which files without IDs store a column, or null if they lack it.
   *
   * @param mapped the column's entry in the name mapping
   * @param names the files' column names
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
              + " has renamed nested fields, which cannot be read from files without field ids",
          "Rewrite the data files that have no field ids with the engine that added them.");
    }
    return name;
  }

  private static boolean isRenamedInside(MappedField field) {
    return field.nestedMapping() != null
        && field.nestedMapping().fields().stream()
            .anyMatch(inner -> inner.names().size() > 1 || isRenamedInside(inner));
  }
}
