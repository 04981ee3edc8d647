package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.testing.GeneratedSection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates the ER diagram of the metadata DB from a migrated database. */
class SchemaReferenceTest {
  private static final Path PAGE = Path.of("../../docs/reference/metadata-db.md");
  private static final Pattern TABLE_ROW = Pattern.compile("\\| `(\\w+)` \\| .*");

  @Test
  void shouldDocumentEveryTable(@TempDir Path directory) throws IOException, SQLException {
    try (MetadataDatabase database = MetadataDatabase.open(DatabaseConfig.onDisk(directory));
        Connection connection = database.connect()) {
      Schema schema = new Schema(connection.getMetaData(), connection.getSchema());

      GeneratedSection.check(PAGE, SchemaReferenceTest.class, schema.diagram());
      assertThat(describedTables())
          .as("the tables that %s describes", PAGE)
          .containsExactlyInAnyOrderElementsOf(
              schema.tables().stream().map(SchemaReferenceTest::lowerCase).toList());
    }
  }

  private static List<String> describedTables() throws IOException {
    return Files.readAllLines(PAGE).stream()
        .map(TABLE_ROW::matcher)
        .filter(Matcher::matches)
        .map(row -> row.group(1))
        .toList();
  }

  private static String lowerCase(String identifier) {
    return identifier.toLowerCase(Locale.ROOT);
  }

  private record Schema(DatabaseMetaData metadata, String name) {
    List<String> tables() throws SQLException {
      return values(metadata.getTables(null, name, "%", null), "TABLE_NAME").stream()
          .filter(table -> !lowerCase(table).startsWith("flyway_"))
          .sorted()
          .toList();
    }

    String diagram() throws SQLException {
      StringBuilder diagram = new StringBuilder("```mermaid\nerDiagram\n  direction LR\n");
      for (String table : tables()) {
        diagram.append(relationships(table));
      }
      for (String table : tables()) {
        diagram.append(entity(table));
      }
      return diagram.append("```\n").toString();
    }

    /** Returns the declared foreign keys, or else the reference that a column name implies. */
    private String relationships(String table) throws SQLException {
      List<String> parents = values(metadata.getImportedKeys(null, name, table), "PKTABLE_NAME");
      StringBuilder lines = new StringBuilder();
      for (String parent : parents.stream().distinct().toList()) {
        lines.append(relationship(parent, "||--o{", table, "foreign key"));
      }
      List<String> columns =
          values(metadata.getColumns(null, name, table, "%"), "COLUMN_NAME").stream()
              .map(SchemaReferenceTest::lowerCase)
              .toList();
      if (parents.isEmpty() && columns.contains("slug") && !lowerCase(table).equals("content")) {
        lines.append(relationship("content", "||..o{", table, "slug"));
      }
      return lines.toString();
    }

    private static String relationship(String parent, String line, String child, String label) {
      return "  %s %s %s : \"%s\"\n".formatted(lowerCase(parent), line, lowerCase(child), label);
    }

    private String entity(String table) throws SQLException {
      List<String> key = values(metadata.getPrimaryKeys(null, name, table), "COLUMN_NAME");
      StringBuilder entity = new StringBuilder("  " + lowerCase(table) + " {\n");
      try (ResultSet columns = metadata.getColumns(null, name, table, "%")) {
        while (columns.next()) {
          String column = columns.getString("COLUMN_NAME");
          entity
              .append("    ")
              .append(lowerCase(JDBCType.valueOf(columns.getInt("DATA_TYPE")).getName()))
              .append(' ')
              .append(lowerCase(column))
              .append(key.contains(column) ? " PK" : "")
              .append(columns.getString("IS_NULLABLE").equals("YES") ? " \"nullable\"" : "")
              .append('\n');
        }
      }
      return entity.append("  }\n").toString();
    }

    /** Reads one column of a result, and closes the result. */
    private static List<String> values(ResultSet rows, String column) throws SQLException {
      try (rows) {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
          values.add(rows.getString(column));
        }
        return values;
      }
    }
  }
}
