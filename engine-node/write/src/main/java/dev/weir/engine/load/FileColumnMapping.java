package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.table.TableLayout;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Maps the columns of an input file to the columns of a table. */
final class FileColumnMapping {

  private FileColumnMapping() {}

  /**
   * Returns the table columns, keyed by the file's column names.
   *
   * @param columns the file's columns, in order
   * @param named whether the file has column names; otherwise columns are matched by position
   * @param partitions the table columns whose values the file's directories can supply
   * @throws WeirException COLUMN_NOT_FOUND, or BAD_INPUT_FILE if the column counts differ
   */
  static Map<String, Types.NestedField> match(
      List<String> columns,
      boolean named,
      LoadOptions options,
      TableLayout layout,
      Set<String> partitions) {
    Map<String, Types.NestedField> matched =
        options.columns().isEmpty() && named
            ? byName(columns, layout)
            : byPosition(columns, options, layout, partitions);
    String generated = options.generateKey();
    for (String key : layout.keyColumns()) {
      boolean isGenerated = generated != null && key.equalsIgnoreCase(generated);
      boolean given = matched.containsValue(layout.column(key));
      if (isGenerated && given) {
        throw generatedKeyExists(key, options);
      }
      boolean hasDefault = layout.defaults().describe(layout.column(key)) != null;
      if (!isGenerated && !given && !hasDefault && !partitions.contains(key)) {
        throw new WeirException(
            ErrorCode.PRIMARY_KEY_NULL,
            "the file has no column " + key + ", which is part of the primary key",
            "Load a file that has the primary key column, or generate the column with "
                + FileOption.GENERATE_KEY.with(key, options.tool())
                + ".");
      }
    }
    return matched;
  }

  static WeirException generatedKeyExists(String key, LoadOptions options) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "cannot generate the key column " + key + ": the file already has it",
        "Omit "
            + FileOption.GENERATE_KEY.name(options.tool())
            + ", or specify a key column that"
            + " the file does not have.");
  }

  private static Map<String, Types.NestedField> byName(List<String> columns, TableLayout layout) {
    Map<String, Types.NestedField> matched = new LinkedHashMap<>();
    for (String column : columns) {
      Types.NestedField field = layout.column(column);
      if (matched.containsValue(field)) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE, "the file has the column " + field.name() + " twice");
      }
      matched.put(column, field);
    }
    return matched;
  }

  private static Map<String, Types.NestedField> byPosition(
      List<String> columns, LoadOptions options, TableLayout layout, Set<String> partitions) {
    List<Types.NestedField> targets = new ArrayList<>();
    if (options.columns().isEmpty()) {
      layout.schema().columns().stream()
          .filter(
              field ->
                  !field
                      .name()
                      .equalsIgnoreCase(Objects.requireNonNullElse(options.generateKey(), "")))
          .forEach(targets::add);
    } else {
      options.columns().forEach(name -> targets.add(layout.column(name)));
    }
    if (targets.size() > columns.size()) {
      targets.removeIf(field -> partitions.contains(field.name()));
    }
    if (targets.size() != columns.size()) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the file has " + columns.size() + " columns, but " + targets.size() + " are expected",
          "Expected columns, in order: "
              + String.join(", ", targets.stream().map(Types.NestedField::name).toList()));
    }
    Map<String, Types.NestedField> matched = new LinkedHashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      matched.put(columns.get(i), targets.get(i));
    }
    return matched;
  }

  /** Returns the SQL expressions for the table's columns, including the generated key. */
  static Map<String, MappedSource.Column> expressions(
      Map<String, Types.NestedField> matched,
      List<Map.Entry<String, String>> fileColumns,
      InputFileReader reader,
      @Nullable String generatedKey,
      long firstKey) {
    Map<String, MappedSource.Column> expressions = new LinkedHashMap<>();
    for (Map.Entry<String, String> column : fileColumns) {
      Types.NestedField field = matched.get(column.getKey());
      if (field != null) {
        expressions.put(
            field.name(),
            new MappedSource.Column(
                reader.value(column, field.type()),
                column.getValue(),
                reader.rawValue(column, field.type())));
      }
    }
    if (generatedKey != null) {
      expressions.put(
          generatedKey,
          new MappedSource.Column(
              "CAST(" + reader.rowNumber() + " AS BIGINT) + " + firstKey, "BIGINT"));
    }
    return expressions;
  }
}
