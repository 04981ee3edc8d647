package dev.weir.web.model;

import dev.weir.content.query.MeasureTraits;
import dev.weir.content.query.ModelStatements;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QueryPresentation;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.model.ModelField;
import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.model.ModelMeasure;
import dev.weir.web.api.catalog.CatalogColumn;
import dev.weir.web.api.model.SourceField;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.api.model.SourceMeasure;
import dev.weir.web.catalog.CatalogService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the fields of a table or model, with the caller's privileges. Thread-safe. */
public final class FieldLister {
  /** The key column that Weir adds to loaded data without a primary key. */
  private static final String GENERATED_KEY = "row_id";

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
                return List.of(field(source, column.name(), type, column.description(), false));
              }));
    }
    for (ModelJoin join : source.joins()) {
      fields.addAll(
          ifUsable(() -> columns(caller, source, source.tableOf(join), join.name() + ".")));
    }
    Map<String, String> titles = QueryPresentation.titles(source);
    return new SourceFields(fields, measures(source), titles.isEmpty() ? null : titles);
  }

  private static List<SourceMeasure> measures(QuerySource source) {
    MeasureTraits traits = new MeasureTraits(source);
    List<SourceMeasure> measures = new ArrayList<>();
    for (ModelMeasure measure : source.measures()) {
      measures.add(
          new SourceMeasure(
              measure.name(),
              measure.title(),
              measure.description(),
              traits.findFormat(measures.size()).orElse(null),
              Boolean.TRUE.equals(measure.hidden()) ? true : null));
    }
    return measures;
  }

  private List<SourceField> columns(
      Caller caller, QuerySource source, TableName table, String prefix) {
    Map<String, CatalogColumn> stored = new HashMap<>();
    catalog
        .findColumns(caller, table.namespace(), table.name())
        .orElse(List.of())
        .forEach(column -> stored.put(column.name(), column));
    List<SourceField> fields = new ArrayList<>();
    for (ResultColumn column : describe(caller, source, ModelStatements.columnsOf(table))) {
      CatalogColumn known = stored.get(column.name());
      boolean generatedKey = known != null && known.key() && known.name().equals(GENERATED_KEY);
      fields.add(
          field(
              source,
              prefix + column.name(),
              column.type(),
              known == null ? null : known.doc(),
              generatedKey));
    }
    return fields;
  }

  /** Describes a field. The model's entry for it overrides the defaults. */
  private static SourceField field(
      QuerySource source,
      String name,
      String type,
      @Nullable String description,
      boolean generatedKey) {
    Optional<ModelField> declared = source.findField(name);
    boolean hidden = declared.map(ModelField::hidden).orElse(generatedKey || type.equals("BLOB"));
    return new SourceField(
        name,
        type,
        declared.map(ModelField::description).orElse(description),
        QueryCompiler.fansOut(source, name),
        source.findColumn(name).isEmpty(),
        declared.map(ModelField::title).orElse(null),
        declared.map(ModelField::format).orElse(null),
        hidden ? true : null);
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
