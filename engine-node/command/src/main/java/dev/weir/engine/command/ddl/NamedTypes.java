package dev.weir.engine.command.ddl;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.TableCommand.ColumnDefinition;
import dev.weir.engine.analyzer.parse.EnumTypes;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.EditedText;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.TypeName;
import dev.weir.types.LogicalType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.view.View;
import org.jspecify.annotations.Nullable;

/** Replaces the names of enum types in the DDL of one statement with their definitions. */
record NamedTypes(CatalogProvider catalogs, TableAccess access, QueryContext context) {
  List<ColumnDefinition> resolve(List<ColumnDefinition> columns) {
    return columns.stream().map(this::resolve).toList();
  }

  ColumnCommand resolve(ColumnCommand command) {
    return switch (command) {
      case ColumnCommand.AddColumn add ->
          new ColumnCommand.AddColumn(add.table(), resolve(add.column()), add.ifNotExists());
      case ColumnCommand.AlterColumns alter ->
          new ColumnCommand.AlterColumns(
              alter.table(),
              alter.changes().stream()
                  .map(change -> change instanceof ColumnCommand each ? resolve(each) : change)
                  .toList());
      case ColumnCommand.SetType set ->
          new ColumnCommand.SetType(
              set.table(), set.column(), resolve(set.type()), resolveCasts(set.using()));
      case ColumnCommand.SetDefault set ->
          new ColumnCommand.SetDefault(set.table(), set.column(), resolveCasts(set.expression()));
      default -> command;
    };
  }

  private ColumnDefinition resolve(ColumnDefinition column) {
    return new ColumnDefinition(
        column.name(),
        resolve(column.type()),
        column.required(),
        column.comment(),
        resolveCasts(column.defaultSql()));
  }

  /** An unknown name stays, and is reported like any other unsupported type. */
  private TypeName resolve(TypeName type) {
    return find(type.kind()).map(found -> TypeName.parse(found.name())).orElse(type);
  }

  TableConstraint resolveCondition(TableConstraint constraint) {
    return constraint.withCondition(resolveCasts(constraint.condition()));
  }

  /** Defaults, conditions and conversions run without the catalog. */
  private @Nullable String resolveCasts(@Nullable String expression) {
    if (expression == null) {
      return null;
    }
    TokenSpan tokens = TokenSpan.of(expression);
    List<EditedText.Edit> edits = new ArrayList<>();
    for (int i = 2; i < tokens.size(); i++) {
      if (tokens.is(i - 1, "AS") || tokens.is(i - 2, ":", ":")) {
        int last = i;
        while (tokens.is(last + 1, ".") && tokens.at(last + 2).isName()) {
          last += 2;
        }
        TokenSpan name = tokens.slice(i, last + 1);
        find(name.compact())
            .ifPresent(
                type ->
                    edits.add(
                        new EditedText.Edit(
                            name.getFirst().start(), name.getLast().end(), type.name())));
      }
    }
    return EditedText.of(expression, edits).text();
  }

  private Optional<LogicalType> find(String name) {
    List<String> path = EnumTypes.storedPath(name);
    return path.isEmpty()
        ? Optional.empty()
        : access.find(TableIdentifier.of(path.toArray(String[]::new)), context).flatMap(this::load);
  }

  private Optional<LogicalType> load(Relation stored) {
    TableAccess.requirePrivilege(stored, Privilege.SELECT, context.caller());
    View view =
        IcebergCatalogCalls.call(
            "load the type",
            () -> catalogs.views(context.caller()).loadView(TableAccess.identifier(stored)));
    return EnumTypes.parse(view.sqlFor(ViewStatements.DIALECT).sql());
  }
}
