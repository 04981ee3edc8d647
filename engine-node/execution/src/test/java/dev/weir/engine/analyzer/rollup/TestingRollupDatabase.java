package dev.weir.engine.analyzer.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.resolve.ViewDefinition;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.execution.duckdb.FunctionInstaller;
import dev.weir.sql.SqlText;
import dev.weir.types.ColumnTypes;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;

/** A DuckDB instance that runs each statement both as written and over rollups. */
public final class TestingRollupDatabase implements SyntaxConverter, AutoCloseable {
  private static final Map<String, String> ICEBERG_TYPES =
      Map.of(
          "BIGINT",
          "long",
          "INTEGER",
          "int",
          "VARCHAR",
          "string",
          TermTypes.TIMESTAMPTZ,
          "timestamptz");

  private final DuckDBConnection duck =
      DriverManager.getConnection("jdbc:duckdb:").unwrap(DuckDBConnection.class);
  private final FunctionInstaller installer = new FunctionInstaller(duck);
  private final StatementParser parser = new StatementParser(this, FunctionPolicy.standard());
  private final RollupMatcher matcher = new RollupMatcher(this);
  private final Map<RelationKey, ResolvedRelation> relations = new HashMap<>();
  private ZoneId zone = ZoneOffset.UTC;
  private int rollups;

  /** Creates the tables of {@code tables.sql}, and three views. */
  public TestingRollupDatabase() throws SQLException {
    query(BundledResources.text(TestingRollupDatabase.class, "tables.sql"));
    List.of("sales", "shops", "items").forEach(this::register);
    createView("large", "SELECT region, qty * 2 AS q FROM sales WHERE qty > 3");
    createView("totals", "SELECT region, sum(qty) * 2 FROM sales GROUP BY 1");
    createView("mixed", "SELECT city, n FROM shops, (SELECT count(*) AS n FROM sales)");
  }

  private void createView(String viewName, String sql) {
    query("CREATE VIEW " + viewName + " (area, twice) AS " + sql);
    RelationName name = new RelationName("main", viewName);
    ViewDefinition view =
        new ViewDefinition(
            "",
            parser.parse(sql),
            "main",
            List.of("area", "twice"),
            Map.of(),
            null,
            null,
            false,
            null,
            ColumnTypes.NONE);
    relations.put(
        new RelationKey(name, Pin.NOW),
        new ResolvedView(name, Policy.getDefaultInstance(), Pin.NOW, view, List.of()));
  }

  private void register(String table) {
    List<NestedField> fields = new ArrayList<>();
    for (String column : query("FROM " + table + " LIMIT 0").getFirst().split("\\|")) {
      String[] parts = column.split(":");
      String type = ICEBERG_TYPES.getOrDefault(parts[1], parts[1]);
      fields.add(
          NestedField.optional(fields.size() + 1, parts[0], Types.fromPrimitiveString(type)));
    }
    Schema schema = new Schema(fields);
    RelationName name = new RelationName("main", table);
    TableMetadata metadata =
        TableMetadata.newTableMetadata(schema, PartitionSpec.unpartitioned(), table, Map.of());
    Policy policy = Policy.newBuilder().putColumnMasks("secret", "'x'").build();
    relations.put(
        new RelationKey(name, Pin.NOW),
        new ResolvedTable(name, policy, Pin.NOW, metadata, schema, null));
  }

  void useZone(String name) {
    zone = ZoneId.of(name);
    query("SET TimeZone = " + SqlText.string(name));
  }

  /** Matches a statement without filters. */
  public RollupPlan match(String sql, Object... parameters) {
    return matchFiltered(sql, List.of(), parameters);
  }

  /** Matches a statement with filters whose operator is EQ or GE. */
  RollupPlan matchFiltered(String sql, List<TableFilter> filters, Object... parameters) {
    ParsedStatement statement = parser.parse(sql);
    Map<RelationKey, ResolvedRelation> read = new HashMap<>(relations);
    read.values()
        .removeIf(
            each -> each instanceof ResolvedView && !sql.contains("FROM " + each.name().name()));
    Resolution resolution = new Resolution(read, Pin.NOW);
    Map<RelationKey, List<TableFilter>> byTable =
        filters.stream()
            .collect(
                Collectors.groupingBy(
                    filter -> new RelationKey(new RelationName("main", filter.table()), Pin.NOW)));
    FilterPlan plan = FilterPlan.of(statement, "main", resolution, byTable);
    return matcher.match(
        statement,
        resolution,
        new RollupRequest(
            "main", zone, List.of(parameters), plan, TestingRollupDatabase::predicate));
  }

  private static String predicate(TableFilter filter) {
    return SqlText.name(filter.column())
        + (filter.operator() == TableFilter.Operator.EQ ? " = " : " >= ")
        + SqlText.string(String.valueOf(filter.values().getFirst()));
  }

  /** Asserts that a statement matches, and has the same result over each of its shapes. */
  public RollupPlan.Rewritten verify(String sql, Object... parameters) {
    RollupPlan plan = match(sql, parameters);
    if (plan.matches().stream().anyMatch(match -> match.shapes().size() > 1)) {
      verifyPlan(plan, match -> match.shapes().getLast(), sql, parameters);
    }
    return verifyPlan(plan, RollupMatch::shape, sql, parameters);
  }

  /** Asserts that a plan gives the names, types and rows of a reference statement. */
  RollupPlan.Rewritten verifyPlan(
      RollupPlan plan,
      Function<RollupMatch, RollupShape> shapes,
      String reference,
      Object... parameters) {
    assertThat(plan.matches()).as("%s: %s", reference, plan.reasons()).isNotEmpty();
    Map<RollupMatch, RollupPlan.Stored> stored = new HashMap<>();
    plan.matches().forEach(match -> stored.put(match, build(shapes.apply(match))));
    RollupPlan.Rewritten rewritten = plan.rewrite(stored).orElseThrow();
    ParsedStatement statement = parser.parse(reference);
    List<String> expected = query(statement.text().text(), parameters);
    List<String> actual = query(rewritten.sql(), parameters);
    if (statement.root().children().stream().noneMatch(Query.OrderBy.class::isInstance)) {
      Collections.sort(expected);
      Collections.sort(actual);
    }
    assertThat(actual).as("%s%n%s", reference, rewritten.sql()).containsExactlyElementsOf(expected);
    return rewritten;
  }

  /** Builds a rollup from two halves of the fact table. */
  RollupPlan.Stored build(RollupShape shape) {
    List<String> parts = new ArrayList<>();
    for (String half : List.of("= 0", "= 1")) {
      List<String> tables = new ArrayList<>();
      shape.relations().forEach(key -> tables.add(key.name().name()));
      tables.set(
          shape.factIndex(), "(FROM " + shape.fact().name().name() + " WHERE id % 2 " + half + ")");
      parts.add(shape.partialsSql(tables));
    }
    String name = "rollup" + rollups++;
    query("CREATE TABLE " + name + " AS " + String.join(" UNION ALL ", parts));
    return new RollupPlan.Stored(shape, name);
  }

  /** Returns a line with the names and types of the columns, and a line for each row. */
  List<String> query(String sql, Object... parameters) {
    try (PreparedStatement statement = duck.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      return statement.execute() ? read(statement.getResultSet()) : List.of();
    } catch (SQLException e) {
      throw new IllegalStateException(e.getMessage() + " in " + sql, e);
    }
  }

  private static List<String> read(ResultSet rows) throws SQLException {
    var columns = rows.getMetaData();
    List<String> lines = new ArrayList<>();
    do {
      List<String> cells = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        cells.add(
            lines.isEmpty()
                ? columns.getColumnLabel(i) + ":" + columns.getColumnTypeName(i)
                : rows.getString(i));
      }
      lines.add(String.join("|", cells));
    } while (rows.next());
    return lines;
  }

  @Override
  public String convert(String query, String input) {
    return query(query, input).getLast();
  }

  @Override
  public void define(Set<String> functions) {
    try {
      installer.install(functions);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws SQLException {
    duck.close();
  }
}
