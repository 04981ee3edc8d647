package dev.weir.web.model;

import dev.weir.content.query.ModelStatements;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.model.ModelJoin;
import dev.weir.web.api.model.SourceField;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.api.model.SourceMeasure;
import dev.weir.web.catalog.CatalogService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Lists the fields of a table or model, with the caller's privileges. Thread-safe. */
public final class FieldLister {
  private final QueryGateway gateway;
  private final CatalogService catalog;

  public FieldLister(QueryGateway gateway, CatalogService catalog) {
    this.gateway = gateway;
    this.catalog = catalog;
  }

  /**
   * Lists the base columns, the calculated columns and the joined columns. Joins and calculated
   * columns that the caller cannot query are omitted; the model's page reports the reason.
   *
   * @throws WeirException if the caller cannot read the base table
   */
  public SourceFields list(Caller caller, QuerySource source) {
    List<SourceField> fields = new ArrayList<>(columns(caller, source, source.table(), ""));
    for (CalculatedColumn column : source.columns()) {
      fields.addAll(
          ifUsable(
              () -> {
                String type =
                    describe(caller, source, ModelStatements.field(source, column.name()))
                        .getFirst()
                        .type();
                return List.of(
                    new SourceField(
                        column.name(),
                        type,
                        column.description(),
                        QueryCompiler.fansOut(source, column.name()),
                        true,
                        null,
                        null,
                        null));
              }));
    }
    for (ModelJoin join : source.joins()) {
      fields.addAll(
          ifUsable(() -> columns(caller, source, source.tableOf(join), join.name() + ".")));
    }
    return new SourceFields(
        fields,
        source.measures().stream()
            .map(
                one ->
                    new SourceMeasure(
                        one.name(), one.title(), one.description(), one.format(), one.hidden()))
            .toList(),
        null);
  }

  private List<SourceField> columns(
      Caller caller, QuerySource source, TableName table, String prefix) {
    Map<String, String> docs = new HashMap<>();
    catalog
        .findColumns(caller, table.namespace(), table.name())
        .orElse(List.of())
        .forEach(column -> docs.put(column.name(), column.doc()));
    return describe(caller, source, ModelStatements.columnsOf(table)).stream()
        .map(
            column ->
                new SourceField(
                    prefix + column.name(),
                    column.type(),
                    docs.get(column.name()),
                    !prefix.isEmpty(),
                    false,
                    null,
                    null,
                    null))
        .toList();
  }

  private List<ResultColumn> describe(Caller caller, QuerySource source, String sql) {
    return gateway.describe(ModelChecks.request(caller, source, sql)).columns();
  }

  private static List<SourceField> ifUsable(Supplier<List<SourceField>> fields) {
    try {
      return fields.get();
    } catch (WeirException e) {
      if (e.code().httpStatus() >= 500) {
        throw e;
      }
      return List.of();
    }
  }
}
