package dev.weir.content.query;

import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterFinding.Topic;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.FilterReach.ModelRole;
import dev.weir.crds.model.ModelJoin;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The roles in which a source reads one table: as its base table, in a join, or behind a joined
 * view. Immutable.
 */
public final class ModelRoles {
  private final TableName table;
  private final List<Role> roles = new ArrayList<>();

  /**
   * One role.
   *
   * @param join null for the base table
   * @param direct false if the join reads the table through a view
   */
  private record Role(ModelRole identity, @Nullable ModelJoin join, boolean direct) {
    String name() {
      return identity.name();
    }
  }

  /**
   * The roles that a filter restricts.
   *
   * @param prefixes for each role whose columns are fields, the prefix of their names
   * @param views the joins that read the table through a view
   */
  public record Choice(List<String> prefixes, List<ModelJoin> views, List<FilterFinding> findings) {
    /** Lists the fields that hold a column of the table. */
    public List<String> fields(String column) {
      return prefixes.stream().map(prefix -> prefix + column).toList();
    }
  }

  public ModelRoles(QuerySource source, TableName table) {
    this.table = table;
    if (source.table().matches(table)) {
      roles.add(new Role(new ModelRole(source.table().name(), List.of()), null, true));
    }
    for (ModelJoin join : source.listJoinsOver(table)) {
      List<String> keys =
          join.keys().stream()
              .map(key -> key.field().substring(key.field().lastIndexOf('.') + 1))
              .toList();
      roles.add(
          new Role(new ModelRole(join.name(), keys), join, source.tableOf(join).matches(table)));
    }
  }

  /** Lists the tables and views that a source names, and the tables behind its joined views. */
  public static List<TableName> listTables(QuerySource source) {
    Stream<TableName> behindViews =
        source.joinTables().stream()
            .flatMap(join -> join.tables().stream())
            .map(name -> TableName.of(name, source.namespace()));
    return Stream.of(
            Stream.of(source.table()), source.joins().stream().map(source::tableOf), behindViews)
        .flatMap(tables -> tables)
        .distinct()
        .toList();
  }

  /** Lists the names of the roles; empty if the source does not read the table in its own right. */
  public List<String> names() {
    return roles.stream().map(Role::name).toList();
  }

  /** Returns whether the table is behind a joined view, whose own joins a filter may pass. */
  public boolean isBehindView() {
    return roles.stream().anyMatch(role -> !role.direct());
  }

  /** Returns whether the table is the base table and nothing else. */
  boolean isOnlyBase() {
    return roles.size() == 1 && roles.getFirst().join() == null;
  }

  /** Returns a reach that identifies the role of a field, which is a column of the table. */
  public FilterReach withRoleOf(String field, FilterReach reach) {
    String join = field.substring(0, Math.max(0, field.indexOf('.')));
    Role own =
        roles.stream()
            .filter(role -> role.join() != null && role.name().equalsIgnoreCase(join))
            .findFirst()
            .orElse(roles.getFirst());
    return isOnlyBase()
        ? reach
        : new FilterReach(
            reach.selection(),
            reach.roles(),
            reach.effect(),
            own.identity(),
            roles.stream().filter(role -> !role.equals(own)).map(Role::identity).toList());
  }

  /** Chooses the roles that a filter restricts. If they are not certain, a finding says so. */
  public Choice choose(FilterReach reach) {
    List<Role> chosen = roles.stream().filter(role -> compare(reach, role) > 0).toList();
    boolean recognized = !chosen.isEmpty();
    if (!recognized) {
      chosen =
          roles.stream()
              .filter(role -> compare(reach, role) == 0)
              .filter(role -> reach.roles().isEmpty() || reach.hasRole(List.of(role.name())))
              .toList();
    }
    Topic topic = chosen.isEmpty() ? Topic.SKIPPED : null;
    if (reach.roles().isEmpty() && chosen.size() > 1) {
      topic = Topic.SEVERAL_ROLES;
    } else if (reach.roles().isEmpty()
        && !recognized
        && !reach.otherRoles().isEmpty()
        && chosen.stream().anyMatch(role -> role.join() != null)) {
      topic = Topic.UNKNOWN_ROLE;
    }
    List<String> names = chosen.stream().map(Role::name).toList();
    List<String> missing =
        reach.roles().stream()
            .filter(role -> names().stream().noneMatch(role::equalsIgnoreCase))
            .toList();
    // A join was renamed or removed since the author chose it.
    if (topic == null && !recognized && !missing.isEmpty()) {
      topic = Topic.MISSING_ROLE;
      names = missing;
    }
    return new Choice(
        chosen.stream()
            .filter(Role::direct)
            .map(role -> role.join() == null ? "" : role.name() + ".")
            .toList(),
        chosen.stream().filter(role -> !role.direct()).map(Role::join).toList(),
        topic == null || roles.isEmpty()
            ? List.of()
            : List.of(new FilterFinding(reach.selection(), table.text(), topic, names)));
  }

  private static int compare(FilterReach reach, Role role) {
    return reach.compareRole(List.of(role.name()), role.identity().keys());
  }
}
