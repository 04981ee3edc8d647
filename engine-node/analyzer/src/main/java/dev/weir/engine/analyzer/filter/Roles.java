package dev.weir.engine.analyzer.filter;

import dev.weir.contracts.filter.FilterFinding.Topic;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.engine.analyzer.filter.Expansion.Place;
import dev.weir.engine.analyzer.filter.Expansion.Reference;
import dev.weir.engine.analyzer.filter.Expansion.Step;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The roles in which a statement reads one table. Two references have different roles if their rows
 * meet in one SELECT. A reference in another branch of a UNION has the same role as the others. An
 * aggregated reference, as for a total, also has the same role, unless its CTE or view is joined
 * twice, or it is joined with other columns of an unrelated table.
 */
final class Roles {
  private final List<Use> uses = new ArrayList<>();
  private final Map<Place, List<String>> lookupKeys = new HashMap<>();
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
   * @param grouped whether the rows were aggregated before
   */
  private record Entry(Place select, Node through, String label, boolean grouped) {
    Place item() {
      return new Place(select.in(), through);
    }
  }

  /**
   * The references that a filter restricts.
   *
   * @param names the roles that the doubt is about
   * @param doubt null if the choice is certain
   */
  record Choice(List<Reference> references, List<String> names, @Nullable Topic doubt) {}

  Roles(List<Reference> references) {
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
        reach.roles().stream().filter(role -> !JoinColumns.containsName(names(), role)).toList();
    if (!missing.isEmpty() && matching.isEmpty() && !chosen.isEmpty()) {
      return new Choice(chosen.stream().map(Use::reference).toList(), missing, Topic.MISSING_ROLE);
    }
    Topic doubt = null;
    if (reach.roles().isEmpty() && !meetings(chosen).isEmpty()) {
      doubt = Topic.SEVERAL_ROLES;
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
    boolean grouped = false;
    Node through = reference.node();
    String label = reference.node().label();
    for (Step step : reference.path()) {
      if (step.child() instanceof FromItem item && !(item instanceof FromItem.Join)) {
        through = item;
        label = item.label().isEmpty() ? label : item.label();
        modelJoin = modelJoin == null && !grouped ? modelJoin(item).orElse(null) : modelJoin;
      } else if (step.child() instanceof Expr.Subquery subquery) {
        through = subquery;
      }
      if (step.node() instanceof Query.Select select) {
        entries.add(new Entry(step.place(), through, label, grouped));
        if (through instanceof Expr) {
          break;
        }
        grouped = grouped || Aggregates.summarizes(select);
      }
    }
    return new Use(reference, entries, modelJoin);
  }

  /** Returns the items and subqueries through which the references meet in different roles. */
  private Set<Place> meetings(List<Use> some) {
    Map<Place, Map<Map.Entry<Place, Boolean>, Entry>> bySelect = new HashMap<>();
    for (Use use : some) {
      for (Entry entry : use.entries()) {
        bySelect
            .computeIfAbsent(entry.select(), unused -> new HashMap<>())
            .putIfAbsent(Map.entry(entry.item(), entry.grouped()), entry);
      }
    }
    Set<Place> found = new HashSet<>();
    for (Map<?, Entry> entries : bySelect.values()) {
      entries.values().stream()
          .filter(entry -> entries.values().stream().anyMatch(other -> differ(entry, other)))
          .forEach(entry -> found.add(entry.item()));
    }
    return found;
  }

  private boolean differ(Entry first, Entry second) {
    if (first.through() == second.through()) {
      return false;
    }
    if ((!first.grouped() && !second.grouped()) || readSameQuery(first, second)) {
      return true;
    }
    List<String> keys = lookupKeys(first);
    List<String> others = lookupKeys(second);
    return !keys.isEmpty() && !others.isEmpty() && !keys.equals(others);
  }

  private static boolean readSameQuery(Entry first, Entry second) {
    Reference one = first.select().in().reference(first.through());
    Reference other = second.select().in().reference(second.through());
    return one != null
        && other != null
        && one.target() != null
        && other.target() != null
        && one.target().query() == other.target().query()
        // Compiled SQL joins its groups with themselves to accumulate them.
        && !one.node().path().getLast().equals(FilterReach.POSITIONS);
  }

  /** Lists the columns with which an entry is joined to items that share no table with it. */
  private List<String> lookupKeys(Entry entry) {
    return lookupKeys.computeIfAbsent(
        entry.item(),
        item -> {
          Expansion in = item.in();
          List<JoinColumns.Link> links = links(entry);
          Set<RelationName> own = links.isEmpty() ? Set.of() : in.listRelations(item.node());
          return links.stream()
              .filter(link -> link.other() != null)
              .filter(link -> Collections.disjoint(own, in.listRelations(link.other())))
              .map(link -> link.otherColumn().toLowerCase(Locale.ROOT))
              .distinct()
              .sorted()
              .toList();
        });
  }

  private boolean isMeeting(Entry entry) {
    return meetings.contains(entry.item());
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
      if (entry.grouped() && !isMeeting(entry) && lookupKeys(entry).isEmpty()) {
        continue;
      }
      Set<String> names =
          links(entry).stream()
              // In compiled SQL, the column of a joined table is named "join.column".
              .map(link -> link.otherColumn().substring(link.otherColumn().lastIndexOf('.') + 1))
              .collect(Collectors.toSet());
      if (!names.isEmpty()) {
        return List.copyOf(names);
      }
    }
    return List.of();
  }

  /** Lists the equalities that join an entry with the other items of its SELECT. */
  private List<JoinColumns.Link> links(Entry entry) {
    Query.Select select = (Query.Select) entry.select().node();
    Expansion in = entry.select().in();
    List<JoinColumns.Link> links = JoinColumns.links(in, select.from().leaves(), select.where());
    for (Node node = entry.through().parent();
        node instanceof FromItem.Join join;
        node = join.parent()) {
      links.addAll(JoinColumns.links(in, join));
    }
    return links.stream().filter(link -> link.item() == entry.through()).toList();
  }
}
