package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.check.StringComparisons;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.TableConstraint.Kind;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.TranslatedSql;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** Validates and names the constraints that a statement declares. Stateless. */
public final class ConstraintDefinitions {
  /** Maximum number of constraints and indexes of a table. Each can cost a query in every write. */
  private static final int CONSTRAINTS_MAX = 100;

  private static final int NAME_LENGTH_MAX = 255;

  private ConstraintDefinitions() {}

  /**
   * Returns the existing constraints, followed by the declared ones with a name and exact column
   * names.
   */
  public static List<TableConstraint> add(
      String table,
      Schema schema,
      ColumnTypes types,
      List<TableConstraint> existing,
      List<TableConstraint> declared) {
    if (existing.size() + declared.size() > CONSTRAINTS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a table has at most " + CONSTRAINTS_MAX + " constraints and indexes",
          "Combine CHECK constraints with AND, or omit indexes.");
    }
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    existing.forEach(each -> names.add(each.name()));
    declared.stream()
        .map(TableConstraint::name)
        .filter(name -> !name.isEmpty())
        .forEach(name -> reserve(name, names));
    List<TableConstraint> all = new ArrayList<>(existing);
    for (TableConstraint each : declared) {
      TableConstraint bound =
          each.withColumns(
              each.kind() == Kind.CHECK
                  ? validateCondition(schema, types, each.condition())
                  : exactNames(schema, each.columns()));
      if (each.kind().isUnique()) {
        bound
            .columns()
            .forEach(
                name -> requireStoredEquality(name, types.find(schema.asStruct().field(name))));
      }
      all.add(each.name().isEmpty() ? bound.withName(generateName(table, bound, names)) : bound);
    }
    return all;
  }

  /** Returns the warnings that a query would get for the condition of a CHECK constraint. */
  public static List<String> listWarnings(
      Schema schema, ColumnTypes types, TableConstraint constraint) {
    if (constraint.kind() != Kind.CHECK || types.byFieldId().isEmpty()) {
      return List.of();
    }
    boolean typed =
        validateCondition(schema, types, constraint.condition()).stream()
            .anyMatch(name -> types.find(schema.asStruct().field(name)) != null);
    return typed
        ? StringComparisons.inCondition(parse(constraint.condition()), schema, types)
        : List.of();
  }

  /** Returns the names as the schema spells them, and rejects unknown and repeated names. */
  public static List<String> exactNames(Schema schema, List<String> columns) {
    TableDefinition.requireDistinct(columns);
    List<String> all = schema.columns().stream().map(NestedField::name).toList();
    return columns.stream()
        .map(
            name ->
                all.stream()
                    .filter(name::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() -> NearestName.unknownColumn(name, all)))
        .toList();
  }

  /** Rejects a change of a column's values or fields that a constraint may not survive. */
  public static void requireUnconstrained(Table table, String column) {
    requireNone(table, column, Kind::isEnforced);
  }

  /** Like {@link #requireUnconstrained}, for a change after which distinct values stay distinct. */
  public static void requireUnchecked(Table table, String column) {
    requireNone(table, column, Kind.CHECK::equals);
  }

  private static void requireNone(Table table, String column, Predicate<Kind> affected) {
    for (TableConstraint each : StoredConstraints.list(table)) {
      if (affected.test(each.kind()) && each.columns().contains(column)) {
        throw new WeirException(
            ErrorCode.IN_USE,
            "the constraint " + each.name() + " depends on the type of the column " + column,
            "Drop the constraint, change the column, and add the constraint again.");
      }
    }
  }

  /**
   * Rejects a rename after which a condition is invalid, or binds the name to something else, such
   * as a lambda's parameter.
   */
  public static void requireRenamable(Table table, Table renamed, String column, String newName) {
    for (TableConstraint each : StoredConstraints.list(table)) {
      if (each.columns().contains(column) && isLabel(column, each.condition())) {
        throw new WeirException(
            ErrorCode.IN_USE,
            "the constraint "
                + each.name()
                + " also uses "
                + column
                + " as the name of a field or parameter",
            "Drop the constraint, rename the column, and add the constraint again.");
      }
      if (each.columns().contains(column)
          && !column.equalsIgnoreCase(newName)
          && ColumnReferences.unqualified(each.condition())
              .contains(ColumnReferences.fold(newName))) {
        throw new WeirException(
            ErrorCode.IN_USE,
            "the constraint " + each.name() + " already uses the name " + newName,
            "Choose another name, or drop the constraint first.");
      }
    }
    for (TableConstraint each : StoredConstraints.list(renamed)) {
      if (each.kind() == Kind.CHECK && each.columns().contains(newName)) {
        var unused = validateCondition(renamed.schema(), ColumnTypes.of(renamed), each.condition());
      }
    }
  }

  /** Returns the columns that a valid condition reads. */
  private static List<String> validateCondition(
      Schema schema, ColumnTypes types, String condition) {
    Set<String> mentioned = ColumnReferences.unqualified(condition);
    List<NestedField> columns =
        schema.columns().stream()
            .filter(column -> mentioned.contains(ColumnReferences.fold(column.name())))
            .toList();
    if (columns.isEmpty()) {
      throw new WeirException(
          ErrorCode.COLUMN_NOT_FOUND,
          "the CHECK constraint reads no column of the table",
          "Check the column names in its condition, and omit the table's name.");
    }
    if (!TranslatedSql.isFragment(condition)) {
      throw new WeirException(
          ErrorCode.SYNTAX_ERROR,
          "the CHECK constraint is not a single standard expression",
          "Quote names with double quotes.");
    }
    var unused = DefaultExpressions.condition(columns, types, condition);
    List<String> names = columns.stream().map(NestedField::name).toList();
    if (names.size() == 1) {
      return names;
    }
    // A unit or a struct's key can have the name of a column, whose drop must not end the
    // constraint.
    Set<String> read = listFreeNames(parse(condition));
    List<String> used =
        names.stream().filter(name -> read.contains(ColumnReferences.fold(name))).toList();
    return used.isEmpty() ? names : used;
  }

  private static Node parse(String condition) {
    try (SandboxedDuckDb duck = SandboxedDuckDb.start()) {
      return duck.parse("SELECT (" + condition + "\n)").root();
    } catch (SQLException failure) {
      throw DuckErrors.plain(failure);
    }
  }

  /**
   * Returns the column references below a node, in lowercase and without the parameters of lambdas.
   */
  private static Set<String> listFreeNames(Node node) {
    Set<String> names = new HashSet<>();
    node.children().forEach(child -> names.addAll(listFreeNames(child)));
    switch (node) {
      case Expr.Column column -> names.add(ColumnReferences.fold(column.path().getFirst()));
      // In name.lower(), the qualifier is the first argument.
      case Expr.Call call when call.path().size() > 1 ->
          names.add(ColumnReferences.fold(call.path().getFirst()));
      case Expr.Lambda lambda when !lambda.arrow() ->
          names.removeAll(listFreeNames(lambda.parameters()));
      default -> {}
    }
    return names;
  }

  /**
   * Returns whether a name may label a struct field or an argument, which a rename must not change.
   */
  private static boolean isLabel(String name, String condition) {
    TokenSpan tokens = TokenSpan.of(condition);
    return IntStream.range(0, tokens.size())
        .filter(i -> tokens.get(i).isNamed(name) && !tokens.is(i + 1, ":", ":"))
        .anyMatch(i -> tokens.is(i + 1, ":") || tokens.is(i + 1, "=", ">"));
  }

  private static void requireStoredEquality(String column, @Nullable LogicalType type) {
    if (type != null && !type.hasStoredEquality()) {
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          "the column " + column + " is " + type.name() + ", which cannot be unique",
          "Use a column of another type.");
    }
  }

  private static void reserve(String name, Set<String> names) {
    if (name.length() > NAME_LENGTH_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the name of a constraint or index has at most " + NAME_LENGTH_MAX + " characters",
          "Choose a shorter name.");
    }
    if (!names.add(name)) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the table already has a constraint or index " + name,
          "Choose another name.");
    }
  }

  /** Follows PostgreSQL's convention, because migrations drop constraints by those names. */
  private static String generateName(String table, TableConstraint constraint, Set<String> names) {
    String columns = "_" + String.join("_", constraint.columns());
    String full =
        table
            + switch (constraint.kind()) {
              case CHECK -> (constraint.columns().size() == 1 ? columns : "") + "_check";
              case UNIQUE -> columns + "_key";
              case INDEX, UNIQUE_INDEX -> columns + "_idx";
              case FOREIGN_KEY -> columns + "_fkey";
            };
    String base = (full + CONSTRAINTS_MAX).length() > NAME_LENGTH_MAX ? "constraint" : full;
    String name = base;
    for (int number = 1; !names.add(name); number++) {
      name = base + number;
    }
    return name;
  }
}
