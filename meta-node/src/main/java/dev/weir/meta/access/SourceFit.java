package dev.weir.meta.access;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.meta.state.v1.ColumnBaseline;
import dev.weir.meta.state.v1.ColumnNames;
import dev.weir.meta.state.v1.GrantRecord;
import dev.weir.meta.state.v1.GrantRecordOrBuilder;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.PolicySubqueries;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Fits a grant's subqueries to a table that they read, by the rules of {@link GrantFit}. The grant
 * records such a table under keys with a prefix, because the grant may also cover it.
 */
public final class SourceFit {
  private static final String PREFIX = "@source ";

  private SourceFit() {}

  /** Returns why the subqueries may not read the table of this name for a subject. May block. */
  static Optional<String> findProblem(
      ResolvedGrant grant, Subject subject, List<String> name, @Nullable PolicySource source) {
    String reads = "a subquery of the policy reads " + new ObjectName(name).text();
    if (source == null) {
      return Optional.of(reads + ", which does not exist");
    }
    if (source.record().getView()) {
      return Optional.of(
          reads
              + ", which is a view or belongs to a connection; subqueries read only tables and dynamic tables");
    }
    if (grant.bound() && !grant.expectedColumns().containsKey(key(name))) {
      return Optional.of(reads + ", which it did not read when the policy was written");
    }
    // The subject could have filled the name with a table of its own entitlements.
    if (!grant.baselines().containsKey(PREFIX + source.record().getUuid())
        && subject.hasPrivilege(Privilege.CREATE, source.name())) {
      return Optional.of(
          reads + ", which is newer than the policy and has a name that the user may create");
    }
    return fit(grant, name, source.columns().get())
        .findProblem()
        .map(problem -> reads + ", where " + problem);
  }

  /**
   * Records a table in a new or changed grant.
   *
   * @param columns null if it does not exist yet
   */
  public static void accept(
      GrantRecord.Builder grant, List<String> name, @Nullable ColumnHistory columns) {
    grant.putExpectedColumns(key(name), ColumnNames.getDefaultInstance());
    if (columns != null) {
      grant.putBaselines(PREFIX + columns.uuid(), columns.baseline());
      expect(grant, name, columns);
    }
  }

  /** Returns whether the grant's subqueries read the table of this name. */
  public static boolean reads(GrantRecordOrBuilder grant, List<String> name) {
    return grant.containsExpectedColumns(key(name));
  }

  /** Records the columns that every later table of this name must have. */
  public static void expect(GrantRecord.Builder grant, List<String> name, ColumnHistory columns) {
    grant.putExpectedColumns(
        key(name), fit(ResolvedGrant.of("", grant.build()), name, columns).forSuccessor());
  }

  private static String key(List<String> name) {
    return PREFIX + ColumnReferences.fold(new ObjectName(name).text());
  }

  /** Treats every name in the subqueries as an input of a row filter on the table. */
  private static GrantFit fit(ResolvedGrant grant, List<String> name, ColumnHistory columns) {
    ColumnBaseline baseline =
        grant
            .baselines()
            .getOrDefault(PREFIX + columns.uuid(), ColumnBaseline.getDefaultInstance());
    ColumnNames expected =
        grant.expectedColumns().getOrDefault(key(name), ColumnNames.getDefaultInstance());
    List<String> inputs = new ArrayList<>();
    for (Token token :
        grant
            .expressions()
            .flatMap(each -> PolicySubqueries.list(each).stream())
            .flatMap(List::stream)
            .toList()) {
      if (token.kind() == Token.Kind.STRING) {
        // A string can select a struct field.
        inputs.add(token.text());
      } else if (token.isName()) {
        String input = ColumnReferences.fold(token.value());
        if (expected.getNamesList().contains(input) || !wasVacated(input, columns, baseline)) {
          inputs.add(SqlText.name(input));
        }
      }
    }
    ObjectName object = new ObjectName(name);
    return new GrantFit(
        new ResolvedGrant(
            grant.role(),
            object,
            grant.privileges(),
            String.join(", ", inputs),
            Map.of(),
            false,
            Map.of(columns.uuid(), baseline),
            Map.of(object.text(), expected)),
        name,
        columns);
  }

  /** Returns whether the table had lost a column of this name before the policy was written. */
  private static boolean wasVacated(String name, ColumnHistory columns, ColumnBaseline baseline) {
    return columns.holders().containsKey(name)
        && !columns.current().containsKey(name)
        && columns.holdersOf(name).stream()
            .allMatch(
                id ->
                    baseline.getDroppedIdsList().contains(id)
                        || baseline.getReusedNamesMap().containsValue(id));
  }
}
