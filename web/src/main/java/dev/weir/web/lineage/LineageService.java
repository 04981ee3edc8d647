package dev.weir.web.lineage;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.lineage.DerivationRepository;
import dev.weir.database.lineage.StoredDerivation;
import dev.weir.web.api.lineage.LineageColumn;
import dev.weir.web.api.lineage.LineageConsumer;
import dev.weir.web.api.lineage.LineageResponse;
import dev.weir.web.api.lineage.LineageStep;
import dev.weir.web.catalog.CatalogService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Computes the upstream and downstream lineage of tables. Thread-safe. */
public final class LineageService {
  private static final int DEPTH_MAX = 10;

  /** Maximum number of lineage edges returned in each direction, upstream and downstream. */
  private static final int STEPS_MAX = 200;

  /** Matches a topic, a prefix or a native query, which only administrators may see. */
  private static final Pattern UNLISTED_SOURCE =
      Pattern.compile("(kafka|bucket):|\\w+\\.native_query#");

  private static final int CONSUMERS_MAX = 200;
  private static final List<ContentKind> CONSUMER_KINDS =
      List.of(ContentKind.MODEL, ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.REPORT);

  private final CatalogService catalog;
  private final DerivationRepository derivations;
  private final ContentRepository content;
  private final TableUseCollector uses;

  public LineageService(
      CatalogService catalog,
      DerivationRepository derivations,
      ContentRepository content,
      TableUseCollector uses) {
    this.catalog = catalog;
    this.derivations = derivations;
    this.content = content;
    this.uses = uses;
  }

  /**
   * Returns the lineage of a table or view. Tables that the caller may not see are omitted, along
   * with tables reachable only through them.
   *
   * @param depth maximum distance in each direction
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND, or BAD_REQUEST if the depth is out
   *     of range
   */
  public LineageResponse read(Caller caller, String namespace, String name, int depth) {
    if (depth < 1 || depth > DEPTH_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'depth' is out of range: " + depth + ".",
          "Set 'depth' to a number from 1 to " + DEPTH_MAX + ".");
    }
    String table = catalog.findName(caller, namespace, name);
    uses.collect();
    Set<String> visible = new HashSet<>(catalog.listNames(caller));
    Walk up = new Walk(caller, visible, true);
    Walk down = new Walk(caller, visible, false);
    up.follow(table, depth);
    down.follow(table, depth);
    Set<String> tables = new HashSet<>(Set.of(table));
    down.steps.forEach(step -> tables.add(step.target()));
    List<LineageConsumer> consumers = listConsumers(caller, tables);
    return new LineageResponse(
        table,
        up.steps,
        down.steps,
        consumers.stream().limit(CONSUMERS_MAX).toList(),
        up.complete && down.complete && consumers.size() <= CONSUMERS_MAX);
  }

  private List<LineageConsumer> listConsumers(Caller caller, Set<String> tables) {
    return CONSUMER_KINDS.stream()
        .flatMap(kind -> content.list(caller.tenant(), kind).stream())
        .filter(summary -> summary.mayRead(caller))
        .map(
            summary ->
                new LineageConsumer(
                    summary.key().kind(),
                    summary.key().slug(),
                    summary.title(),
                    summary.relations().stream().filter(tables::contains).toList()))
        .filter(consumer -> !consumer.tables().isEmpty())
        .toList();
  }

  /** A breadth-first traversal of the lineage graph, either upstream or downstream. */
  private final class Walk {
    private final Caller caller;
    private final Set<String> visible;
    private final boolean up;
    private final List<LineageStep> steps = new ArrayList<>();
    private boolean complete = true;

    Walk(Caller caller, Set<String> visible, boolean up) {
      this.caller = caller;
      this.visible = visible;
      this.up = up;
    }

    void follow(String table, int depth) {
      Set<String> seen = new HashSet<>(Set.of(table));
      List<String> frontier = List.of(table);
      for (int distance = 1; !frontier.isEmpty(); distance++) {
        List<String> next = new ArrayList<>();
        List<StoredDerivation> found = list(frontier);
        complete &= found.size() <= STEPS_MAX;
        for (StoredDerivation each : found) {
          String other = up ? each.source() : each.target();
          if (visible.contains(other)
              || (up && caller.admin() && UNLISTED_SOURCE.matcher(other).lookingAt())) {
            if (distance > depth || steps.size() == STEPS_MAX) {
              complete = false;
              return;
            }
            steps.add(step(each, distance));
            if (seen.add(other)) {
              next.add(other);
            }
          }
        }
        frontier = next;
      }
    }

    private List<StoredDerivation> list(List<String> tables) {
      return up
          ? derivations.listSources(caller.tenant(), tables, STEPS_MAX + 1)
          : derivations.listTargets(caller.tenant(), tables, STEPS_MAX + 1);
    }

    private LineageStep step(StoredDerivation derivation, int distance) {
      boolean found = derivation.principal().isEmpty();
      boolean own = caller.isAdminOr(derivation.principal());
      return new LineageStep(
          derivation.target(),
          derivation.source(),
          distance,
          columns(derivation.columns()),
          found ? null : Ids.name(derivation.principal()),
          found ? null : derivation.epochMillis(),
          found || !own ? null : derivation.statement());
    }
  }

  private static @Nullable List<LineageColumn> columns(
      @Nullable Map<String, List<String>> columns) {
    return columns == null
        ? null
        : columns.entrySet().stream()
            .map(entry -> new LineageColumn(entry.getKey(), entry.getValue()))
            .toList();
  }
}
