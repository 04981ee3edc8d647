package dev.weir.engine.execution.statement;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SourceText;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites columns that are qualified by a nested namespace, as in {@code
 * connection.schema.table.column}. In DuckDB, such a namespace is one schema. Also rewrites the
 * columns of a write's filtered target, which leaves its schema. Stateless.
 */
final class QualifiedColumns {
  private QualifiedColumns() {}

  static List<Edit> edits(ParsedStatement statement) {
    if (statement.tables().values().stream()
        .allMatch(table -> table.path().size() < 3 && RelationKey.findWrite(table).isEmpty())) {
      return List.of();
    }
    // The tree repeats some expressions, such as the operand of a simple CASE.
    return statement.root().findAll(Expr.Column.class).stream()
        .flatMap(column -> findEdit(statement, column).stream())
        .distinct()
        .toList();
  }

  static Optional<Edit> findEdit(ParsedStatement statement, Expr.Column column) {
    for (int parts = column.path().size() - 1;
        parts >= 2 && column.origin().start() >= 0;
        parts--) {
      RelationName name = RelationName.of(column.path().subList(0, parts), "");
      List<Boolean> matches =
          statement.root().findAll(FromItem.class).stream()
              .filter(item -> item.label().equalsIgnoreCase(name.name()))
              .map(item -> refersTo(statement.tables().get(item), name))
              .toList();
      if ((name.namespace().contains(".") || isWriteTarget(statement, name))
          && matches.contains(true)) {
        String text = statement.text().text();
        TokenSpan path =
            TokenSpan.of(text, new SourceText(text).charAt(column.origin().start()), 2 * parts);
        // An AT clause or a filter moves a table out of its schema, so omit the schema if possible.
        String schema = matches.contains(false) ? SqlText.name(name.namespace()) + "." : "";
        return Optional.of(
            new Edit(path.getFirst().start(), path.get(2 * parts - 2).start(), " " + schema));
      }
    }
    return Optional.empty();
  }

  private static boolean isWriteTarget(ParsedStatement statement, RelationName name) {
    return statement.tables().values().stream()
        .anyMatch(table -> RelationKey.findWrite(table).isPresent() && refersTo(table, name));
  }

  private static boolean refersTo(@Nullable TableReference reference, RelationName name) {
    return reference != null
        && RelationName.of(reference.path(), "").folded().equals(name.folded());
  }
}
