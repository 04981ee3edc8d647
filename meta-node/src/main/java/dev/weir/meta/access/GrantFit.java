package dev.weir.meta.access;

import dev.weir.meta.access.ColumnHistory.StructField;
import dev.weir.meta.state.v1.ColumnBaseline;
import dev.weir.meta.state.v1.ColumnNames;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.PolicyValues;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fits a grant's row filter and masks, which name columns, to the present columns of one relation.
 * A mask extends to every column that has had its name. A grant that does not fit closes the
 * relation to its role. Performs no I/O.
 */
public final class GrantFit {
  private final ResolvedGrant grant;
  private final ColumnHistory columns;
  private final ColumnBaseline baseline;
  private final ColumnNames predecessors;
  private final Map<String, String> masks = new TreeMap<>();

  /** The names that must be columns even if this relation never had them, as after a rebuild. */
  private final Set<String> expected = new HashSet<>();

  /**
   * @param name the name under which the grant applies to the relation
   */
  public GrantFit(ResolvedGrant grant, List<String> name, ColumnHistory columns) {
    this.grant = grant.qualified(name);
    this.columns = columns;
    this.baseline =
        grant.baselines().getOrDefault(columns.uuid(), ColumnBaseline.getDefaultInstance());
    new TreeMap<>(this.grant.columnMasks())
        .forEach((column, mask) -> masks.putIfAbsent(ColumnReferences.fold(column), mask));
    this.predecessors =
        grant
            .expectedColumns()
            .getOrDefault(new ObjectName(name).text(), ColumnNames.getDefaultInstance());
    expected.addAll(predecessors.getNamesList());
    // A grant on a namespace also covers tables without the column, and a view with * can return
    // more columns than its schema lists.
    if (grant.object().levels().equals(name) && !columns.view()) {
      expected.addAll(masks.keySet());
    }
  }

  /** Returns why the grant does not fit, if it does not. */
  Optional<String> findProblem() {
    List<Optional<String>> problems = new ArrayList<>();
    ColumnReferences.of(grant.rowFilter())
        .forEach(input -> problems.add(checkInput("the row filter", input)));
    masks.forEach(
        (column, mask) -> {
          problems.add(checkMasked(column));
          ColumnReferences.of(mask).stream()
              .filter(input -> !input.equals(column) && columns.current().containsKey(column))
              .forEach(input -> problems.add(checkInput("the mask of " + column, input)));
        });
    problems.add(findAmbiguousUser());
    problems.add(
        findRestored()
            .map(
                name ->
                    "the dropped column " + name + " was restored after the masks were written"));
    problems.add(
        findMovedField()
            .map(
                field ->
                    "the row filter or a mask uses the field "
                        + field.name()
                        + " of "
                        + field.column()
                        + ", which was renamed or replaced"));
    if (followsMovedColumn()) {
      problems.add(
          Optional.of(
              "the column "
                  + predecessors.getMoved()
                  + " was renamed or replaced in an earlier table of this name"));
    }
    return problems.stream().flatMap(Optional::stream).findFirst();
  }

  /**
   * Returns what the next relation of this name must be checked against. It has no common history.
   */
  public ColumnNames forSuccessor() {
    Set<String> used = new TreeSet<>(ColumnReferences.of(grant.rowFilter()));
    used.addAll(masks.keySet());
    masks.values().forEach(mask -> used.addAll(ColumnReferences.of(mask)));
    used.removeIf(name -> baseline.getDroppedIdsList().containsAll(columns.holdersOf(name)));
    ColumnNames.Builder next =
        followsMovedColumn() ? predecessors.toBuilder().clearNames() : ColumnNames.newBuilder();
    if (!followsMovedColumn()) {
      used.stream()
          .filter(this::hasMoved)
          .findFirst()
          .or(this::findRestored)
          .or(() -> findMovedField().map(StructField::column))
          .ifPresent(name -> next.setMoved(name).setMovedIn(columns.uuid()));
    }
    used.addAll(predecessors.getNamesList());
    return next.addAllNames(used).build();
  }

  /** Returns whether another version of the grant has the same masks on this relation. */
  public boolean hasSameMasks(GrantFit other) {
    return Stream.concat(columns.holders().keySet().stream(), expected.stream())
        .allMatch(name -> Objects.equals(masks.get(name), other.masks.get(name)));
  }

  /** In a query, a column of this name takes precedence over the user's name. */
  private Optional<String> findAmbiguousUser() {
    return PolicyValues.USER_KEYWORDS.stream()
        .filter(columns.current()::containsKey)
        .filter(
            name ->
                grant
                    .expressions()
                    .map(TokenSpan::of)
                    .anyMatch(
                        tokens ->
                            IntStream.range(0, tokens.size())
                                .anyMatch(i -> tokens.is(i, name) && !tokens.is(i + 1, "("))))
        .map(name -> "%s is also a column, so the policy must use %<s() or \"%<s\"".formatted(name))
        .findFirst();
  }

  private boolean followsMovedColumn() {
    return !predecessors.getMoved().isEmpty() && !predecessors.getMovedIn().equals(columns.uuid());
  }

  private boolean hasMoved(String name) {
    return hasPassedOn(name)
        || (masks.containsKey(name) && columns.holdersOf(name).stream().anyMatch(this::isRestored))
        || (masks.containsKey(name)
            && columns.holdersOf(name).stream()
                .map(columns::nameOf)
                .anyMatch(now -> now != null && !masks.containsKey(now)));
  }

  private Optional<String> checkInput(String user, String name) {
    String uses = user + " uses the column " + name;
    if (columns.current().containsKey(name)) {
      return hasPassedOn(name)
          ? Optional.of(uses + ", whose name has passed to another column")
          : Optional.empty();
    }
    return expected.contains(name) || columns.holders().containsKey(name)
        ? Optional.of(uses + ", which was dropped or renamed")
        : Optional.empty();
  }

  /** Returns whether the name means another column than it did when the policy was written. */
  private boolean hasPassedOn(String name) {
    Integer id = columns.current().get(name);
    return id != null
        && id != baseline.getReusedNamesOrDefault(name, columns.holdersOf(name).getFirst());
  }

  /** Returns whether a present column was absent at some time after the policy was written. */
  private boolean isRestored(int id) {
    return columns.nameOf(id) != null
        && columns.drops().getOrDefault(id, -1) != baseline.getDroppingSchemasOrDefault(id, -1);
  }

  private Optional<String> checkMasked(String name) {
    String subject = "the masked column " + name;
    boolean found = false;
    for (int id : columns.holdersOf(name)) {
      String now = columns.nameOf(id);
      if (now == null && !baseline.getDroppedIdsList().contains(id)) {
        // Its values may have been copied to another column.
        return Optional.of(subject + " was dropped or replaced");
      }
      if (isRestored(id)) {
        return Optional.of(subject + " was dropped and restored");
      }
      if (now != null && !columns.current().containsKey(name) && !masks.containsKey(now)) {
        return Optional.of(subject + " is now named " + now);
      }
      found |= now != null;
    }
    return !found && expected.contains(name)
        ? Optional.of(subject + " does not exist")
        : Optional.empty();
  }

  /**
   * Finds a struct field that the policy names, and whose name has changed since it was written.
   */
  private Optional<StructField> findMovedField() {
    return columns.fields().stream()
        .filter(
            field ->
                !baseline
                    .getMovedFieldsOrDefault(field.id(), "")
                    .equals(field.moved() ? field.name() : ""))
        .filter(
            field ->
                uses(grant.rowFilter(), field)
                    || fitted().columnMasks().values().stream().anyMatch(mask -> uses(mask, field)))
        .findFirst();
  }

  private static boolean uses(String expression, StructField field) {
    return ColumnReferences.of(expression).contains(field.column())
        && field.names().stream().anyMatch(name -> ColumnReferences.mentions(expression, name));
  }

  /** A column's mask is removed after the column is dropped, but the column can be restored. */
  private Optional<String> findRestored() {
    if (masks.isEmpty() || columns.view()) {
      return Optional.empty();
    }
    return baseline.getDroppedIdsList().stream()
        .filter(
            id -> masks.keySet().stream().noneMatch(name -> columns.holdersOf(name).contains(id)))
        .map(columns::nameOf)
        .filter(Objects::nonNull)
        .findFirst();
  }

  /**
   * Returns the grant with a mask on each covered column. Differing masks of a column give NULL.
   */
  ResolvedGrant fitted() {
    Map<String, String> fitted = new TreeMap<>(masks);
    masks.forEach(
        (name, mask) -> {
          for (int id : columns.holdersOf(name)) {
            String now = columns.nameOf(id);
            // A mask that was written for the new name after the rename takes precedence.
            if (now != null
                && (!masks.containsKey(now) || baseline.getReusedNamesOrDefault(now, -1) != id)) {
              fitted.merge(
                  now,
                  ColumnReferences.rename(mask, Map.of(name, now)),
                  (one, other) -> one.equals(other) ? one : "NULL");
            }
          }
        });
    return grant.with(grant.object(), fitted);
  }
}
