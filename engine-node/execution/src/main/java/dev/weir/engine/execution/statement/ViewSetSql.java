package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.parse.EnumTypes;
import dev.weir.engine.analyzer.parse.MacroSignature;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.resolve.ViewColumns;
import dev.weir.engine.analyzer.resolve.ViewDefinition;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.ParquetScans;
import dev.weir.engine.execution.statement.RoundingCasts.Part;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.planner.StreamedScan;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Generates the SQL that creates the views of one statement: a schema per namespace and a view per
 * relation, restricted to the columns, rows and files that the caller may read.
 */
final class ViewSetSql implements FilterEdits.Views {
  /** Placeholder for the name of the views' database, which is chosen later. */
  static final String DATABASE = "\u0001";

  private final StatementPlan plan;
  private final Resolution resolution;
  private final ViewColumns viewColumns;
  private final String defaultNamespace;
  private final ZoneId zone;
  private final FilterPlan filters;
  private final PolicyExpressions policies;
  private final PolicySql policySql;
  private final ParquetScans scans;
  private final SchemaViewSql schemaViews;
  private final DataFileLocator.Lease lease;
  private final Set<String> checks = new TreeSet<>();
  private final Set<RelationKey> written = new HashSet<>();
  private final StringBuilder sql = new StringBuilder();

  /** The names of the views that {@link #variant} has defined, by their queries. */
  private final Map<List<String>, String> variants = new HashMap<>();

  private final StringBuilder variantSql = new StringBuilder();
  private boolean marked;

  ViewSetSql(
      StatementPlan plan,
      String defaultNamespace,
      ZoneId zone,
      FilterPlan filters,
      PolicyExpressions policies,
      ParquetScans scans,
      SchemaViewSql schemaViews,
      DataFileLocator.Lease lease) {
    this.plan = plan;
    this.resolution = plan.resolution();
    this.viewColumns = new ViewColumns(resolution);
    this.defaultNamespace = defaultNamespace;
    this.zone = zone;
    this.filters = filters;
    this.policies = policies;
    this.scans = scans;
    this.schemaViews = schemaViews;
    this.lease = lease;
    this.policySql =
        new PolicySql(
            policies,
            resolution,
            key -> tableBody(key, (ResolvedTable) resolution.relations().get(key)),
            checks::add);
  }

  /**
   * Returns the complete SQL, with {@link #DATABASE} as a placeholder for the database. Call {@link
   * #pinned} first, which may need further views.
   *
   * @param markDialects whether to apply {@link Part#mark} to the views
   */
  String write(ParsedStatement statement, boolean markDialects) {
    marked = markDialects;
    MacroArguments arguments = new MacroArguments(resolution, statement, defaultNamespace);
    String schemaRows = resolution.schemaRows();
    if (schemaRows != null) {
      sql.append(schemaViews.write(schemaRows));
    }
    Set<String> namespaces = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    namespaces.add(defaultNamespace);
    resolution
        .visible()
        .forEach(
            (key, relation) -> {
              if (!(relation instanceof ResolvedSchemaView)) {
                namespaces.add(schemaOf(key));
              }
            });
    for (String namespace : namespaces) {
      if (!namespace.equalsIgnoreCase("main")) {
        sql.append("CREATE SCHEMA ").append(DATABASE).append('.').append(SqlText.name(namespace));
        sql.append(";\n");
      }
    }
    // Sort, so that the same views always produce the same SQL and can be shared between
    // statements.
    resolution.visible().keySet().stream()
        .sorted(Comparator.comparing(RelationKey::toString))
        .forEach(key -> writeView(key, arguments));
    sql.append(variantSql);
    checks.forEach(query -> sql.append("DESCRIBE ").append(query).append(";\n"));
    return sql.toString();
  }

  /** Writes a view after its dependencies, because DuckDB binds a view when it is created. */
  private void writeView(RelationKey key, MacroArguments arguments) {
    ResolvedRelation relation = resolution.relations().get(key);
    if (!written.add(key) || relation instanceof ResolvedSchemaView) {
      return;
    }
    policies.requireApplicable(relation, resolution);
    if (relation instanceof ResolvedView view && view.definition().macro() != null) {
      if (!MacroNames.isType(view.name().name())) {
        writeMacro(key, view, arguments);
      }
      return;
    }
    String body =
        switch (relation) {
          case ResolvedTable table -> tableBody(key, table);
          case ResolvedExternalTable table -> externalBody(key, table);
          case ResolvedView view -> {
            ViewDefinition definition = view.definition();
            definition
                .statement()
                .tables()
                .values()
                .forEach(reference -> writeView(resolution.key(reference, view), arguments));
            yield viewBody(view, mark(textOf(view), Part.of(definition.translated(), resolution)));
          }
          case ResolvedSchemaView view ->
              throw new IllegalStateException(
                  view.name() + " is a system view and cannot be created individually");
        };
    sql.append("CREATE VIEW ").append(DATABASE).append('.').append(nameOf(key, relation.name()));
    sql.append(" AS ").append(mark(filtered(key, body), Part.POLICY)).append(";\n");
  }

  private String mark(String query, Part part) {
    return marked ? part.mark(query) : query;
  }

  private void writeMacro(RelationKey key, ResolvedView macro, MacroArguments arguments) {
    ViewDefinition definition = macro.definition();
    definition
        .statement()
        .references()
        .forEach(each -> writeView(resolution.key(each, macro), arguments));
    MacroSignature signature = definition.macro();
    String name = nameOf(key, macro.name());
    String body = textOf(macro);
    List<String> captured = arguments.listCaptured(macro);
    if (!captured.isEmpty()) {
      // The offset makes the name unique.
      String own = SqlText.name("@" + MacroNames.shown(macro.name().name()) + "@" + sql.length());
      String inner = DATABASE + "." + SqlText.name(schemaOf(key)) + "." + own;
      sql.append("CREATE MACRO ").append(inner).append(signature.definition(body)).append(";\n");
      body = signature.delegation(inner, captured, own);
    }
    sql.append("CREATE MACRO ").append(DATABASE).append('.').append(name);
    sql.append(signature.definition(body)).append(";\n");
  }

  @Override
  public String variant(RelationKey key, @Nullable String query, List<TableFilter> own) {
    ResolvedRelation relation = resolution.relations().get(key);
    String body =
        relation instanceof ResolvedView view && query != null
            ? filtered(key, viewBody(view, query))
            : "SELECT * FROM " + DATABASE + "." + nameOf(key, relation.name());
    // A schema of its own lets the variant have the relation's name, which the query may use.
    String name = SqlText.name(relation.name().name());
    return variants.computeIfAbsent(
        List.of(name, filtered(own, body)),
        definition -> {
          String schema = DATABASE + "." + SqlText.name("@filtered" + variants.size());
          variantSql.append(
              "CREATE SCHEMA %s;\nCREATE VIEW %1$s.%s AS %s;\n"
                  .formatted(schema, name, definition.getLast()));
          return schema + "." + name;
        });
  }

  private String filtered(RelationKey key, String body) {
    return filtered(filters.shared().getOrDefault(key, List.of()), body);
  }

  private String filtered(List<TableFilter> own, String body) {
    return own.isEmpty()
        ? body
        : "SELECT * FROM ("
            + body
            + ") WHERE "
            + own.stream()
                .map(filter -> FilterSql.predicate(filter, zone))
                .collect(Collectors.joining(" AND "));
  }

  /** Returns the query for the rows of a table that its policy permits, without request filters. */
  String tableQuery(RelationKey key) {
    ResolvedTable table = (ResolvedTable) resolution.relations().get(key);
    policies.requireApplicable(table, resolution);
    return tableBody(key, table);
  }

  /** Returns the queries that must bind before the result of {@link #tableQuery} is used. */
  Set<String> checks() {
    return checks;
  }

  private String tableBody(RelationKey key, ResolvedTable table) {
    PlannedTable planned = plan.tables().get(key);
    HotScan hot = plan.hot().get(key);
    StreamedScan streamed = plan.streamed().get(key);
    Map<String, String> masks =
        MaskConstants.cast(policySql.masks(table), table.types(), table.schema()::findColumnName);
    List<String> columns = new ArrayList<>();
    List<NestedField> read = new ArrayList<>();
    for (NestedField field : table.schema().columns()) {
      if (hot != null && !hot.columns().contains(field.fieldId())) {
        continue; // the statement does not read this column
      }
      String mask = masks.get(field.name());
      String name = SqlText.name(field.name());
      columns.add(mask == null ? name : mask + " AS " + name);
      read.add(field);
    }
    if (columns.isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "table " + table.name() + " has no columns",
          "Add a column with ALTER TABLE.");
    }
    return policySql.select(
        table,
        String.join(", ", columns),
        table
            .types()
            .decodeRows(
                read,
                planned.files().isEmpty()
                    ? noRows(table)
                    : hot != null
                        ? hot.relation()
                        : streamed != null
                            ? streamed.relation()
                            : scans.scan(lease, table, planned, planned.files())));
  }

  /**
   * Returns the view body for an external table. It has no rows if none were fetched, as when
   * describing a statement.
   */
  private String externalBody(RelationKey key, ResolvedExternalTable table) {
    HotScan fetched = plan.hot().get(key);
    Map<String, String> masks = policySql.masks(table);
    String columns =
        table.schema().columns().stream()
            .filter(field -> fetched == null || fetched.columns().contains(field.fieldId()))
            .map(
                field -> {
                  String mask = masks.get(field.name());
                  return mask == null
                      ? SqlText.name(field.name())
                      : mask + " AS " + SqlText.name(field.name());
                })
            .collect(Collectors.joining(", "));
    return policySql.select(table, columns, fetched == null ? noRows(table) : fetched.relation());
  }

  private static String noRows(ResolvedSource table) {
    return table.schema().columns().stream()
        .map(
            field ->
                "CAST(NULL AS "
                    + SqlTypeNames.of(field.type())
                    + ") AS "
                    + SqlText.name(field.name()))
        .collect(Collectors.joining(", ", "(SELECT ", " WHERE false)"));
  }

  private String viewBody(ResolvedView view, String query) {
    ViewDefinition definition = view.definition();
    Map<String, String> masks =
        MaskConstants.cast(
            policySql.masks(view),
            definition.types(),
            id -> id >= 1 && id <= view.columns().size() ? view.columns().get(id - 1) : "");
    String columns =
        definition.columns().isEmpty()
            ? ""
            : definition.columns().stream()
                .map(SqlText::name)
                .collect(Collectors.joining(", ", " (", ")"));
    String replaced =
        masks.entrySet().stream()
            .map(mask -> mask.getValue() + " AS " + SqlText.name(mask.getKey()))
            .collect(Collectors.joining(", "));
    return policySql.select(
        view,
        replaced.isEmpty() ? "*" : "* REPLACE (" + replaced + ")",
        "(" + query + "\n) AS " + SqlText.name(view.name().name()) + columns);
  }

  /**
   * Returns a view's query with fully qualified names, so that it is independent of the search
   * path.
   */
  private String textOf(ResolvedView view) {
    ParsedStatement statement = view.definition().statement();
    List<EditedText.Edit> edits = new ArrayList<>(QualifiedColumns.edits(statement));
    for (TableReference reference : statement.tables().values()) {
      edits.addAll(read(statement, view, reference, null));
    }
    if (view.definition().macro() != null) {
      edits.addAll(ReferenceEdits.ofMacroColumns(statement, view.definition().macro().table()));
    }
    return EditedText.of(statement.text().text(), edits).text();
  }

  /**
   * Returns the query text after applying the filters to its joins, and rewriting the table
   * references that DuckDB could not resolve as written, such as those with an AT clause.
   */
  EditedText pinned(ParsedStatement statement) {
    List<EditedText.Edit> edits =
        new ArrayList<>(PivotValues.placeholderEdits(statement.text().text()));
    if (filters.root() == null) {
      edits.addAll(QualifiedColumns.edits(statement));
      for (TableReference reference : statement.tables().values()) {
        edits.addAll(read(statement, null, reference, null));
      }
    } else {
      edits.addAll(new FilterEdits(filters, this).of(filters.root()));
    }
    return EditedText.of(statement.text().text(), edits);
  }

  @Override
  public List<EditedText.Edit> read(
      ParsedStatement statement,
      @Nullable ResolvedView owner,
      TableReference reference,
      @Nullable String variant) {
    RelationKey key =
        owner == null
            ? resolution.key(reference, defaultNamespace, resolution.defaultPin())
            : resolution.key(reference, owner);
    if (reference.isType() && resolution.relations().get(key) instanceof ResolvedView stored) {
      LogicalType type =
          EnumTypes.parse(stored.definition().statement().sql())
              .orElseThrow(() -> EnumTypes.notFound(stored.name().name(), null));
      return ReferenceEdits.of(statement.text().text(), reference, type.name());
    }
    if (owner == null && variant == null && resolvesAsWritten(reference, key)) {
      return List.of();
    }
    String name =
        variant == null
            ? DATABASE + "." + nameOf(key, resolution.relations().get(key).name())
            : variant;
    String columns =
        owner == null || reference.isMacro() ? null : viewColumns.selectList(owner, reference);
    if (columns != null) {
      name = "(SELECT " + columns + " FROM " + name + ")";
      if (reference.alias().isEmpty()) {
        name += " AS " + SqlText.name(reference.path().getLast());
      }
    }
    return ReferenceEdits.of(statement.text().text(), reference, name);
  }

  private boolean resolvesAsWritten(TableReference reference, RelationKey key) {
    boolean own = resolution.relations().get(key) instanceof ResolvedSchemaView;
    boolean clash =
        reference.path().size() == 2 && ReservedNames.isDatabase(reference.path().getFirst());
    boolean moved = !schemaOf(key).equals(key.name().namespace()) || key.name().isTemporary();
    return !(reference.path().size() > 2 || reference.atUnit() != null || clash || own || moved);
  }

  /**
   * Returns the name of the DuckDB view that represents a relation. If a reference selects a
   * specific snapshot, the name includes that selection, so two snapshots of one table become two
   * views.
   */
  private String nameOf(RelationKey key, RelationName name) {
    if (resolution.relations().get(key) instanceof ResolvedSchemaView) {
      return SchemaViewSql.nameOf(name);
    }
    boolean general = key.pin().equals(resolution.defaultPin());
    // DuckDB names a column after the call, so a macro has the name that users write.
    String own = MacroNames.isStored(name.name()) ? MacroNames.shown(name.name()) : name.name();
    return SqlText.name(schemaOf(key)) + "." + SqlText.name(general ? own : own + "@" + key.pin());
  }

  /**
   * Returns the schema for a relation. DuckDB ignores case, so relations whose names differ only in
   * case need separate schemas. So does a relation that is read under several policies.
   */
  private String schemaOf(RelationKey key) {
    int variant = resolution.caseVariants(key.name()).indexOf(key.name());
    int policy = key.authors().isEmpty() ? 0 : policyVariants(key).indexOf(key);
    return key.name().namespace()
        + (variant == 0 ? "" : "@" + variant)
        + (policy == 0 ? "" : "@policy" + policy);
  }

  /** Returns the keys that differ only in their authors, starting with the caller's own. */
  private List<RelationKey> policyVariants(RelationKey key) {
    return resolution.visible().keySet().stream()
        .filter(other -> other.name().equals(key.name()) && other.pin().equals(key.pin()))
        .sorted(Comparator.comparing(other -> String.join("\n", other.authors())))
        .toList();
  }

  /** Groups the filters of a request by the relation that they apply to. */
  static Map<RelationKey, List<TableFilter>> filtersOf(
      List<TableFilter> filters, Resolution resolution, String defaultNamespace) {
    Map<RelationKey, List<TableFilter>> byRelation = new LinkedHashMap<>();
    for (TableFilter filter : new LinkedHashSet<>(filters)) {
      RelationName name = RelationName.parse(filter.table(), defaultNamespace);
      List<RelationName> variants = resolution.caseVariants(name);
      List<RelationName> targets = variants.contains(name) ? List.of(name) : variants;
      for (Map.Entry<RelationKey, ResolvedRelation> entry : resolution.visible().entrySet()) {
        if (targets.contains(entry.getKey().name())) {
          if (entry.getValue() instanceof ResolvedSchemaView) {
            throw new WeirException(
                ErrorCode.STATEMENT_NOT_SUPPORTED,
                "request filters cannot be applied to the system view " + name,
                "Put the condition in the statement's WHERE clause.");
          }
          FilterSql.requireColumn(filter, entry.getValue());
          byRelation.computeIfAbsent(entry.getKey(), key -> new ArrayList<>()).add(filter);
        }
      }
    }
    return byRelation;
  }
}
