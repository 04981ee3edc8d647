package dev.weir.database.lineage;

import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.SourceColumn;
import dev.weir.contracts.query.TableUse;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sanitizes a table usage entry so that it fits its database columns. Entries are stored in order,
 * so an entry that the database rejects would block all later ones.
 */
final class TableUseSanitizer {
  private static final int ORIGIN_NAME_MAX = 510;

  private TableUseSanitizer() {}

  static TableUse of(TableUse use) {
    String name = use.origin().name();
    return new TableUse(
        use.number(),
        use.tenant(),
        JdbcStatements.replaceNul(use.principal()),
        new Origin(
            use.origin().kind(),
            name == null
                ? null
                : JdbcStatements.replaceNul(
                    name.substring(0, Math.min(name.length(), ORIGIN_NAME_MAX))),
            use.origin().part()),
        JdbcStatements.replaceNul(use.sql()),
        use.endedEpochMillis(),
        use.reads().stream().map(JdbcStatements::replaceNul).toList(),
        use.made().stream().map(TableUseSanitizer::of).toList(),
        use.views().stream().map(TableUseSanitizer::of).toList(),
        use.repeats());
  }

  private static Derivation of(Derivation derivation) {
    return new Derivation(
        JdbcStatements.replaceNul(derivation.target()),
        derivation.replaced(),
        derivation.renamedFrom() == null
            ? null
            : JdbcStatements.replaceNul(derivation.renamedFrom()),
        derivation.sources().stream().map(JdbcStatements::replaceNul).toList(),
        derivation.columns() == null ? null : of(derivation.columns()));
  }

  /**
   * Sanitizes the table names in column lineage, so that they still match the sanitized names of
   * the source tables. Column names need no sanitizing, because they are stored as JSON, which
   * escapes U+0000.
   */
  private static Map<String, List<SourceColumn>> of(Map<String, List<SourceColumn>> columns) {
    Map<String, List<SourceColumn>> storable = new HashMap<>();
    columns.forEach(
        (column, sources) ->
            storable.put(
                column,
                sources.stream()
                    .map(
                        source ->
                            new SourceColumn(
                                JdbcStatements.replaceNul(source.table()), source.column()))
                    .toList()));
    return storable;
  }
}
