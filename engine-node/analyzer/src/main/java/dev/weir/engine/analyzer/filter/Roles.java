package dev.weir.engine.analyzer.filter;

import dev.weir.contracts.query.FilterFinding.Topic;
import dev.weir.contracts.query.FilterReach;
import dev.weir.engine.analyzer.filter.Expansion.Place;
import dev.weir.engine.analyzer.filter.Expansion.Reference;
import dev.weir.engine.analyzer.filter.Expansion.Step;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The roles in which a statement reads one table. Two references have different roles if their rows
 * meet in one SELECT. A reference whose rows are aggregated first, as for a total, or that is in
 * another branch of a UNION, has the same role as the others.
 */
final class Roles {
  private final FromColumns columns;
  private final List<Use> uses = new ArrayList<>();
  private final Set<Place> meetings;

  /**
   * One reference to the table.
   *
   * @param entries the SELECTs that its rows reach
   * @param modelJoin the name of the model's join that it is part of; null if none
   */
  private record Use(Reference reference, List<Entry> entries, @Nullable String modelJoin) {}

  /**
   * The arrival of a reference's rows in a SELECT.
   *
   * @param through the FROM item or the subquery expression
   */
  private record Entry(Place select, Node through, String label) {}

  /**
   * The references that a filter restricts.
   *
   * @param names the roles that the doubt is about
   * @param doubt null if the choice is certain
   */
  record Choice(List<Reference> references, List<String> names, @Nullable Topic doubt) {}

  Roles(FromColumns columns, List<Reference> references) {
    this.columns = columns;
    references.forEach(reference -> uses.add(use(reference)));
    this.meetings = meetings(uses);
  }

  /** Returns the name of the model's join that a FROM item of compiled SQL reads. */
  static Optional<String> modelJoin(Node item) {
    return item instanceof FromItem.Table table
            && table.path().getFirst().startsWith(FilterReach.MODEL_JOIN_PREFIX)
            && table.findCte() != null
        ? Optional.of(table.path().getFirst().substring(FilterReach.MODEL_JOIN_PREFIX.length()))
        : Optional.empty();
  }

  /** Lists the names by which an author can choose roles. */
  List<String> names() {
    return names(uses);
  }

  Choice choose(FilterReach reach) {
    List<Use> matching = new ArrayList<>();
    List<Use> unknown = new ArrayList<>();
    for (Use use : uses) {
      int match =
          reach.modelRole() == null ? 0 : reach.compareRole(names(use), referringColumns(use));
      if (match >= 0) {
        (match > 0 ? matching : unknown).add(use);
      }
    }
    if (!reach.roles().isEmpty()) {
      unknown.removeIf(use -> !reach.hasRole(names(use)));
    }
    if (!matching.isEmpty()) {
      unknown.removeIf(use -> use.entries().stream().anyMatch(this::isMeeting));
    }
    List<Use> chosen = Stream.concat(matching.stream(), unknown.stream()).toList();
    List<String> missing =
        reach.roles().stream().filter(role -> !FromColumns.containsName(names(), role)).toList();
    if (!missing.isEmpty() && matching.isEmpty() && !chosen.isEmpty()) {
      return new Choice(chosen.stream().map(Use::reference).toList(), missing, Topic.MISSING_ROLE);
    }
    Topic doubt = null;
    if (reach.roles().isEmpty() && !meetings(chosen).isEmpty()) {
      doubt = Topic.SEVERAL_ROLES;
      // Like a structured query, restrict only the base table of a model that also joins it.
      List<Use> base =
          chosen.stream()
              .filter(use -> use.modelJoin() == null && !use.reference().isInView())
              .toList();
      boolean compiled = chosen.stream().anyMatch(use -> use.modelJoin() != null);
      chosen = compiled && !base.isEmpty() ? base : chosen;
    } else if (reach.roles().isEmpty()
        && reach.effect() == null
        && !reach.otherRoles().isEmpty()
        && unknown.stream().anyMatch(use -> !referringColumns(use).isEmpty())) {
      doubt = Topic.UNKNOWN_ROLE;
    }
    return new Choice(chosen.stream().map(Use::reference).toList(), names(chosen), doubt);
  }

  private static Use use(Reference reference) {
    List<Entry> entries = new ArrayList<>();
    String modelJoin = null;
    Node through = reference.node();
    String label = reference.node().label();
    for (Step step : reference.path()) {
      if (step.child() instanceof FromItem item && !(item instanceof FromItem.Join)) {
        through = item;
        label = item.label().isEmpty() ? label : item.label();
        modelJoin = modelJoin == null ? modelJoin(item).orElse(null) : modelJoin;
      } else if (step.child() instanceof Expr.Subquery subquery) {
        through = subquery;
      }
      if (step.node() instanceof Query.Select select) {
        entries.add(new Entry(step.place(), through, label));
        if (through instanceof Expr || Aggregates.summarizes(select)) {
          break;
        }
      }
    }
    return new Use(reference, entries, modelJoin);
  }

  /** Returns the SELECTs that the references reach through several items or subqueries. */
  private static Set<Place> meetings(List<Use> uses) {
    Map<Place, Node> first = new HashMap<>();
    Set<Place> meetings = new HashSet<>();
    for (Use use : uses) {
      for (Entry entry : use.entries()) {
        if (first.computeIfAbsent(entry.select(), unused -> entry.through()) != entry.through()) {
          meetings.add(entry.select());
        }
      }
    }
    return meetings;
  }

  private boolean isMeeting(Entry entry) {
    return meetings.contains(entry.select());
  }

  private List<String> names(List<Use> some) {
    return some.stream().flatMap(use -> names(use).stream()).distinct().toList();
  }

  /** A role is named by its alias where it meets the others. */
  private List<String> names(Use use) {
    if (use.modelJoin() != null) {
      return List.of(use.modelJoin());
    }
    List<String> names = use.entries().stream().filter(this::isMeeting).map(Entry::label).toList();
    return names.isEmpty() ? List.of(use.reference().node().label()) : names;
  }

  /** Lists the columns of other tables with which the reference is first joined. */
  private List<String> referringColumns(Use use) {
    for (Entry entry : use.entries()) {
      Query.Select select = (Query.Select) entry.select().node();
      Expansion in = entry.select().in();
      List<FromColumns.Link> links =
          columns.links(in, FromColumns.items(select.from()), select.where());
      for (Node node = entry.through().parent();
          node instanceof FromItem.Join join;
          node = join.parent()) {
        links.addAll(columns.links(in, join));
      }
      Set<String> names =
          links.stream()
              .filter(link -> link.item() == entry.through())
              // In compiled SQL, the column of a joined table is named "join.column".
              .map(link -> link.otherColumn().substring(link.otherColumn().lastIndexOf('.') + 1))
              .collect(Collectors.toSet());
      if (!names.isEmpty()) {
        return List.copyOf(names);
      }
    }
    return List.of();
  }
}
