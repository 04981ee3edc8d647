package dev.weir.meta.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.access.ColumnHistory;
import dev.weir.meta.access.GrantFit;
import dev.weir.meta.access.ObjectName;
import dev.weir.meta.access.PolicySource;
import dev.weir.meta.access.RelationPolicy;
import dev.weir.meta.access.ResolvedGrant;
import dev.weir.meta.access.SourceFit;
import dev.weir.meta.access.Subject;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.ColumnBaseline;
import dev.weir.meta.state.v1.ColumnNames;
import dev.weir.meta.state.v1.GrantRecord;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.RoleRecord;
import dev.weir.sql.ColumnReferences;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Connects row filters and masks to the catalog's relations, and computes the state with which they
 * outlast renames and rebuilds. It reads metadata files, so it must not be used within a read of
 * the state. Thread-safe.
 */
public record CatalogPolicies(CatalogContext context) {
  /** Maximum number of former names of one relation. */
  private static final int FORMER_NAMES_MAX = 1_000;

  /** Maximum number of vacated names whose columns one grant retains; the oldest is evicted. */
  private static final int VACATED_NAMES_MAX = 2_000;

  /** Returns the policies on a version of a relation. Reads nothing until they are requested. */
  public RelationPolicy on(List<String> name, RelationRecord relation) {
    return on(name, relation, sources(Map.of()));
  }

  /** Like the other overload, with a lookup from {@link #sources}. */
  public RelationPolicy on(
      List<String> name,
      RelationRecord relation,
      Function<List<String>, Optional<PolicySource>> sources) {
    return new RelationPolicy(
        name, formerNames(relation), () -> context.metadata().loadColumns(relation), sources);
  }

  /**
   * Returns a lookup for the tables of subqueries, which reads each name once: as written, or else
   * in lowercase.
   *
   * @param staged versions that replace the committed versions, by the table's UUID
   */
  public Function<List<String>, Optional<PolicySource>> sources(
      Map<String, RelationRecord> staged) {
    Map<List<String>, Optional<PolicySource>> found = new ConcurrentHashMap<>();
    Function<List<String>, Optional<PolicySource>> load =
        name ->
            find(name)
                .map(committed -> staged.getOrDefault(committed.getUuid(), committed))
                .map(
                    table ->
                        new PolicySource(name, table, () -> context.metadata().loadColumns(table)));
    return name ->
        found
            .computeIfAbsent(name, load)
            .or(
                () ->
                    found.computeIfAbsent(
                        name.stream().map(ColumnReferences::fold).toList(), load));
  }

  /** Returns the committed relation of this name. */
  public Optional<RelationRecord> find(List<String> name) {
    if (name.size() < 2) {
      return Optional.empty();
    }
    return context
        .log()
        .read(
            view ->
                Optional.ofNullable(
                    CatalogRecords.relation(
                        view, context.tenant(), name.subList(0, name.size() - 1), name.getLast())))
        .map(Versioned::value);
  }

  /** Visits all tables and views. */
  public void forEachRelation(BiConsumer<List<String>, RelationRecord> visitor) {
    RetainedTables.forEach(
        context.log(),
        StateKeys.relations(context.tenant()),
        entry -> {
          List<String> name = new ArrayList<>(StateKeys.relationNamespaceOf(entry.key()));
          name.add(StateKeys.relationNameOf(entry.key()));
          visitor.accept(name, CatalogRecords.relationOf(entry));
        });
  }

  /** Returns all roles by name. */
  public Map<String, RoleRecord> loadRoles() {
    Map<String, RoleRecord> roles = new TreeMap<>();
    RetainedTables.forEach(
        context.log(),
        StateKeys.roles(context.tenant()),
        entry -> roles.put(StateKeys.nameOf(entry.key()), CatalogRecords.roleOf(entry)));
    return roles;
  }

  /** Returns a subject for each role. */
  public List<Subject> loadRoleSubjects() {
    return loadRoles().entrySet().stream()
        .map(role -> Subject.ofRole(role.getKey(), role.getValue()))
        .toList();
  }

  /** Records the present columns in grants whose row filter or masks are new. */
  public void addBaselines(RoleRecord before, List<GrantRecord.Builder> grants) {
    if (grants.isEmpty()) {
      return;
    }
    List<ObjectName> objects =
        grants.stream().map(grant -> ObjectName.parse(grant.getObject())).toList();
    Function<List<String>, Optional<PolicySource>> sources = sources(Map.of());
    for (int i = 0; i < grants.size(); i++) {
      // The filtered table may not exist yet.
      if (objects.get(i).levels().size() > 1) {
        acceptSources(grants.get(i), objects.get(i).levels(), sources);
      }
    }
    forEachRelation(
        (name, relation) -> {
          for (int i = 0; i < grants.size(); i++) {
            GrantRecord.Builder grant = grants.get(i);
            if (objects.get(i).covers(name)
                || formerNames(relation).stream().anyMatch(objects.get(i)::covers)) {
              findColumns(relation).ifPresent(columns -> addBaseline(before, grant, name, columns));
              acceptSources(grant, name, sources);
            }
          }
        });
  }

  private void acceptSources(
      GrantRecord.Builder grant,
      List<String> name,
      Function<List<String>, Optional<PolicySource>> sources) {
    for (List<String> table : ResolvedGrant.of("", grant.build()).sources(name)) {
      SourceFit.accept(
          grant,
          table,
          sources.apply(table).map(PolicySource::record).flatMap(this::findColumns).orElse(null));
    }
  }

  /** The change of a grant on a namespace confirms only the parts that it changes for a table. */
  private static void addBaseline(
      RoleRecord before, GrantRecord.Builder grant, List<String> name, ColumnHistory columns) {
    ColumnBaseline baseline = columns.baseline();
    GrantRecord old =
        before.getGrantsList().stream()
            .filter(each -> each.getObject().equals(grant.getObject()))
            .findFirst()
            .orElse(null);
    if (old != null
        && !ObjectName.parse(old.getObject()).levels().equals(name)
        && fit(old, name, columns).hasSameMasks(fit(grant.build(), name, columns))) {
      ColumnBaseline earlier =
          old.getBaselinesOrDefault(columns.uuid(), ColumnBaseline.getDefaultInstance());
      boolean sameFilter = old.getRowFilter().equals(grant.getRowFilter());
      baseline =
          sameFilter
              ? earlier
              : earlier.toBuilder()
                  .putAllReusedNames(baseline.getReusedNamesMap())
                  .clearMovedFields()
                  .putAllMovedFields(baseline.getMovedFieldsMap())
                  .build();
      String key = new ObjectName(name).text();
      ColumnNames expected = old.getExpectedColumnsMap().get(key);
      if (expected != null) {
        boolean confirmed =
            !sameFilter && ColumnReferences.of(old.getRowFilter()).contains(expected.getMoved());
        grant.putExpectedColumns(
            key, confirmed ? expected.toBuilder().clearMoved().build() : expected);
      }
    }
    if (!baseline.equals(ColumnBaseline.getDefaultInstance())) {
      grant.putBaselines(columns.uuid(), baseline);
    }
  }

  private static GrantFit fit(GrantRecord grant, List<String> name, ColumnHistory columns) {
    return new GrantFit(ResolvedGrant.of("", grant), name, columns);
  }

  /**
   * Records the columns that a role uses in a relation that is losing its name. The next relation
   * of that name must have them too.
   */
  public RoleRecord expectColumns(RoleRecord role, List<String> name) {
    RoleRecord.Builder after = role.toBuilder();
    for (GrantRecord.Builder grant : after.getGrantsBuilderList()) {
      boolean restricted = !grant.getRowFilter().isEmpty() || grant.getColumnMasksCount() > 0;
      if (restricted && ObjectName.parse(grant.getObject()).covers(name)) {
        find(name).flatMap(this::findColumns).ifPresent(columns -> expect(grant, name, columns));
      }
      if (SourceFit.reads(grant, name)) {
        find(name)
            .flatMap(this::findColumns)
            .ifPresent(columns -> SourceFit.expect(grant, name, columns));
      }
    }
    return after.build();
  }

  private static void expect(GrantRecord.Builder grant, List<String> name, ColumnHistory columns) {
    ColumnNames next = fit(grant.build(), name, columns).forSuccessor();
    if (next.getNamesCount() > 0) {
      grant.putExpectedColumns(new ObjectName(name).text(), next);
    }
    if (grant.getExpectedColumnsCount() > VACATED_NAMES_MAX) {
      grant.removeExpectedColumns(grant.getExpectedColumnsMap().keySet().iterator().next());
    }
  }

  /**
   * Returns the record to store under {@code to} for the relation that is now named {@code from}.
   */
  RelationRecord withFormerNames(RelationRecord next, List<String> from, List<String> to) {
    Set<String> names = new LinkedHashSet<>();
    find(from).ifPresent(live -> names.addAll(live.getFormerNamesList()));
    if (!from.isEmpty()
        && !from.equals(to)
        && loadRoleSubjects().stream()
            .flatMap(role -> role.grants().stream())
            .anyMatch(grant -> grant.restrictsOnly(from, to))) {
      names.add(new ObjectName(from).text());
    }
    names.remove(new ObjectName(to).text());
    if (names.size() > FORMER_NAMES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a table or view with row filters or masks can have at most "
              + FORMER_NAMES_MAX
              + " former names",
          "Create a copy under the new name instead.");
    }
    return next.toBuilder().clearFormerNames().addAllFormerNames(names).build();
  }

  private static List<List<String>> formerNames(RelationRecord relation) {
    return relation.getFormerNamesList().stream()
        .map(name -> ObjectName.parse(name).levels())
        .toList();
  }

  /** A relation with missing or corrupt metadata must not block a drop or the change of a role. */
  private Optional<ColumnHistory> findColumns(RelationRecord relation) {
    try {
      return Optional.of(context.metadata().loadColumns(relation));
    } catch (WeirException unreadable) {
      if (unreadable.code() == ErrorCode.UNAVAILABLE) {
        throw unreadable;
      }
      return Optional.empty();
    }
  }
}
