package dev.weir.engine.write.dml;

import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.Identity;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;

/**
 * Determines the constraints that the values of an INSERT … VALUES must satisfy. Not thread-safe.
 */
final class InsertConstraints {
  private static final Pattern RANDOM_DEFAULT =
      Pattern.compile("(?i)\\(*(uuid|uuidv4|uuidv7|gen_random_uuid)\\(\\)\\)*");
  private final TableLayout layout;
  private final List<String> given;
  private final InsertProbes probes;
  private final List<TableConstraint> checks;
  private final List<List<String>> uniques;
  private final Map<String, Boolean> freeNumbers = new HashMap<>();

  /**
   * @param given the columns for which the statement has values
   */
  InsertConstraints(Table table, TableLayout layout, List<String> given, InsertProbes probes) {
    this.layout = layout;
    this.given = given;
    this.probes = probes;
    List<TableConstraint> all = StoredConstraints.listEnforced(table.schema(), table.properties());
    this.checks = all.stream().filter(each -> !each.kind().isUnique()).toList();
    this.uniques =
        all.stream().filter(each -> each.kind().isUnique()).map(TableConstraint::columns).toList();
  }

  static boolean hasDefault(Types.NestedField field, TableLayout layout) {
    return !layout.defaultSql(field).matches("(?i)\\(*NULL\\)*");
  }

  boolean hasUnique() {
    return !uniques.isEmpty();
  }

  /** Returns the omitted identity columns. */
  List<String> numbered() {
    return layout.numberedColumns().stream()
        .map(Types.NestedField::name)
        .filter(column -> !given.contains(column))
        .toList();
  }

  /** Returns whether a counter or a random default gives each row another value in a column. */
  boolean isGenerated(String column) {
    return !given.contains(column)
        && (numbered().contains(column)
            || RANDOM_DEFAULT.matcher(layout.defaultSql(layout.column(column))).matches());
  }

  /** Returns whether a new row is accepted if it satisfies {@link #list}. */
  boolean decideInserts() {
    return layout.schema().columns().stream().allMatch(this::isSupplied)
        && checked().allMatch(column -> given.contains(column) || hasConstantDefault(column))
        && uniques.stream()
            .allMatch(key -> given.containsAll(key) || key.stream().anyMatch(this::neverCollides));
  }

  /** Like {@link #decideInserts}, for a row that also has stored values. */
  boolean decideUpdates(List<String> assigned) {
    return uniques.isEmpty()
        && layout.numberedColumns().stream().allMatch(field -> given.contains(field.name()))
        && checks.stream().allMatch(check -> check.columns().size() == 1)
        && checked().filter(assigned::contains).allMatch(given::contains);
  }

  List<InsertTarget.Constraint> list() {
    List<InsertTarget.Constraint> all = new ArrayList<>();
    for (String column : numbered()) {

      all.add(
          new InsertTarget.Constraint(
              List.of(),
              false,
              rows -> freeNumbers.computeIfAbsent(column, probes::hasFreeNumbers)));
    }
    if (!checks.isEmpty()) {
      List<String> columns = checked().filter(given::contains).toList();
      all.add(
          new InsertTarget.Constraint(
              columns, false, rows -> probes.satisfy(checks, columns, rows)));
    }
    uniques.stream()
        .filter(given::containsAll)
        .distinct()
        .forEach(
            key ->
                all.add(
                    new InsertTarget.Constraint(
                        key, true, rows -> probes.findStored(key, rows).isEmpty())));
    return all;
  }

  private Stream<String> checked() {
    return checks.stream().flatMap(check -> check.columns().stream()).distinct();
  }

  /** Returns false if the statement must give a value and does not, or the reverse. */
  private boolean isSupplied(Types.NestedField field) {
    Optional<Identity> identity = layout.defaults().findIdentity(field);
    return given.contains(field.name())
        ? identity.filter(Identity::always).isEmpty()
        : field.isOptional() || identity.isPresent() || hasDefault(field, layout);
  }

  private boolean neverCollides(String column) {
    return isGenerated(column)
        || !(given.contains(column) || hasDefault(layout.column(column), layout));
  }

  private boolean hasConstantDefault(String column) {
    TokenSpan value = TokenSpan.of(layout.defaultSql(layout.column(column)));
    return !isGenerated(column)
        && IntStream.range(0, value.size())
            .noneMatch(
                i ->
                    value.get(i).isName()
                        && !value.get(i).isWordIn(List.of("CAST", "AS", "NULL", "TRUE", "FALSE"))
                        && !value.is(i - 1, "AS")
                        && !value.is(i - 2, ":", ":"));
  }
}
