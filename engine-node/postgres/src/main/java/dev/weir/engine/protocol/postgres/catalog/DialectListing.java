package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Namespace;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.metadata.RelationShape;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.TranslatedSql;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Presents names and stored SQL as the statements of one dialect write them. Immutable. */
record DialectListing(SqlDialect dialect) {
  /** Renames the namespaces, and omits one whose name denotes another in the dialect. */
  ListRelationsResponse rename(ListRelationsResponse listed) {
    if (dialect == SqlDialect.DUCKDB) {
      return listed;
    }
    ListRelationsResponse.Builder shown = listed.toBuilder().clearNamespaces().clearRelations();
    for (Namespace namespace : listed.getNamespacesList()) {
      findShown(namespace.getLevelsList())
          .ifPresent(
              levels ->
                  shown.addNamespaces(namespace.toBuilder().clearLevels().addAllLevels(levels)));
    }
    for (Relation relation : listed.getRelationsList()) {
      findShown(relation.getName().getNamespaceList())
          .map(levels -> relation.getName().toBuilder().clearNamespace().addAllNamespace(levels))
          .ifPresent(name -> shown.addRelations(relation.toBuilder().setName(name)));
    }
    return shown.build();
  }

  private Optional<List<String>> findShown(List<String> levels) {
    if (levels.size() != 1) {
      return Optional.of(levels);
    }
    String name = levels.getFirst();
    return dialect.namespaceOf(name).equals(name)
        ? Optional.of(List.of(dialect.shownName(name)))
        : Optional.empty();
  }

  /** Replaces a translated query, defaults and conditions with the text that the user wrote. */
  RelationShape asWritten(RelationShape shape) {
    if (dialect == SqlDialect.DUCKDB) {
      return shape;
    }
    List<RelationShape.Column> columns =
        shape.columns().stream()
            .map(
                column ->
                    new RelationShape.Column(
                        column.name(),
                        column.type(),
                        column.required(),
                        column.key(),
                        column.comment(),
                        asWritten(column.defaultSql()),
                        column.sized()))
            .toList();
    return new RelationShape(
        columns,
        shape.comment(),
        asWritten(shape.query()),
        shape.constraints().stream().map(this::asWritten).toList());
  }

  private TableConstraint asWritten(TableConstraint constraint) {
    TableConstraint.Reference target = constraint.reference();
    return target != null && target.table().size() == 2
        ? constraint.withTarget(
            List.of(dialect.shownName(target.table().getFirst()), target.table().getLast()),
            target.columns())
        : constraint.withCondition(TranslatedSql.written(constraint.condition()));
  }

  private static @Nullable String asWritten(@Nullable String sql) {
    return sql == null ? null : TranslatedSql.written(sql);
  }
}
