package dev.weir.apply.table;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.table.Column;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Plans the statements that bring one column in line with its spec.
 *
 * @param table the quoted name of the table
 * @param required whether the column must be NOT NULL
 */
record ColumnPlan(String table, Column column, boolean required) {
  /** Prefix of the table properties that hold column defaults. The column's ID follows it. */
  private static final String DEFAULT_PREFIX = "weir.default.";

  /** Keywords that would end a DEFAULT clause. */
  private static final List<String> OPTIONS =
      List.of("NOT", "NULL", "COMMENT", "PRIMARY", "CONSTRAINT");

  private static final Pattern NEXTVAL =
      Pattern.compile(
          "(?i)(?:pg_catalog\\.|\\s)*+nextval\\s*\\(\\s*'(?:default\\.)?(\"?)([^']+)\\1'(?:::regclass)?");

  /** Formats a column as in CREATE TABLE. */
  static String definition(Column column, boolean required) {
    String expression = defaultSql(column);
    return SqlText.name(column.name())
        + " "
        + column.type()
        + (required ? " NOT NULL" : "")
        + (expression == null ? "" : " DEFAULT " + expression)
        + (column.doc() == null ? "" : " COMMENT " + SqlText.string(column.doc()));
  }

  /** Returns the default as the table stores it, or null if the column has none. */
  private static @Nullable String defaultSql(Column column) {
    TokenSpan tokens = TokenSpan.of(Objects.requireNonNullElse(column.initial(), "NULL"));
    if (tokens.isEmpty()) {
      // Left to the warehouse to reject: an empty string is written ''.
      return "()";
    }
    if (tokens.size() == 1 && tokens.getFirst().isWord("NULL")) {
      return null;
    }
    boolean ambiguous = tokens.stream().anyMatch(token -> token.is(",") || token.isWordIn(OPTIONS));
    return ambiguous ? "(" + tokens.text() + ")" : tokens.text();
  }

  /** Removes the parts of a {@code nextval} call that the warehouse adds or drops in a default. */
  private static @Nullable String comparable(@Nullable String sql) {
    return sql == null ? null : NEXTVAL.matcher(sql).replaceAll("nextval('$2'");
  }

  /** Plans a column that the table does not have. */
  void add(List<String> statements, List<String> problems) {
    if (required && defaultSql(column) == null) {
      problems.add(
          "new column "
              + column.name()
              + " must be nullable or have a default, because existing rows have no value for it");
    } else {
      statements.add("ALTER TABLE " + table + " ADD COLUMN " + definition(column, required));
    }
  }

  /**
   * Plans the changes to an existing column. If the spec has no comment, the existing comment is
   * kept, since a user may have written it.
   *
   * @param properties the table's properties
   */
  void change(
      JsonNode existing, JsonNode properties, List<String> statements, List<String> problems) {
    String alter = "ALTER TABLE " + table + " ALTER COLUMN " + SqlText.name(column.name()) + " ";
    String type = existing.path("type").asText();
    if (TypeNames.isWidening(type, column.type())) {
      statements.add(alter + "TYPE " + column.type());
    } else if (!TypeNames.satisfies(type, column.type())) {
      problems.add(
          "column "
              + column.name()
              + " is "
              + type
              + " and cannot be changed to "
              + column.type()
              + "; add a column with another name");
    }
    if (existing.path("nullable").asBoolean() == required) {
      statements.add(alter + (required ? "SET NOT NULL" : "DROP NOT NULL"));
    }
    String expression = defaultSql(column);
    if (!Objects.equals(
        comparable(expression),
        comparable(properties.path(DEFAULT_PREFIX + existing.path("id").asText()).asText(null)))) {
      statements.add(alter + (expression == null ? "DROP DEFAULT" : "SET DEFAULT " + expression));
    }
    String doc = column.doc();
    if (doc != null && !doc.equals(existing.path("doc").asText(null))) {
      statements.add(alter + "COMMENT " + SqlText.string(doc));
    }
  }
}
