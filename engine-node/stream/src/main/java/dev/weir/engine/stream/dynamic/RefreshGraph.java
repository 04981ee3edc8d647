package dev.weir.engine.stream.dynamic;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.refresh.RefreshQuery;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** Finds the dynamic tables that a dynamic table reads, directly or indirectly. Thread-safe. */
final class RefreshGraph {
  private static final int PARSED_BYTES_MAX = 16 << 20;

  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final SessionOpener sessions;
  private final LoadingCache<String, ParsedStatement> parsed;

  /** A dynamic table with its query, as its author sees the catalog now. */
  record Node(Caller author, RefreshQuery query) {
    DynamicTableDefinition definition() {
      return query.definition();
    }

    TableIdentifier name() {
      return RefreshTask.tableOf(definition());
    }

    /** Returns the context of a statement that runs for this table, as part of {@code parent}. */
    QueryContext context(String sql, QueryContext parent) {
      return contextOf(definition(), author, sql, parent);
    }
  }

  RefreshGraph(DynamicTableStore store, CatalogReader catalog, SessionOpener sessions) {
    this.store = store;
    this.catalog = catalog;
    this.sessions = sessions;
    this.parsed =
        Caffeine.newBuilder()
            .maximumWeight(PARSED_BYTES_MAX)
            .<String, ParsedStatement>weigher((sql, statement) -> statement.treeBytes())
            .build(sessions::parse);
  }

  /**
   * Returns the table and all dynamic tables that it depends on, each after its sources.
   *
   * @throws WeirException if the table's own query cannot be resolved; CYCLIC_VIEW for a cycle
   * @throws UpstreamException if the query of another table cannot be resolved
   */
  List<Node> plan(DynamicTableDefinition root, QueryContext parent) {
    Map<String, Node> ordered = new LinkedHashMap<>();
    visit(resolve(root, parent), new ArrayList<>(), ordered, parent);
    return List.copyOf(ordered.values());
  }

  private void visit(
      Node node, List<TableIdentifier> path, Map<String, Node> ordered, QueryContext parent) {
    path.add(node.name());
    for (ResolvedTable source : node.query().sources()) {
      TableIdentifier name = nameOf(source);
      if (path.contains(name)) {
        throw cycle(path, name);
      }
      DynamicTableDefinition upstream =
          ordered.containsKey(name.toString())
              ? null
              : store.findOf(name, source.metadata()).orElse(null);
      if (upstream != null) {
        visit(resolveUpstream(upstream, parent), path, ordered, parent);
      }
    }
    ordered.put(path.removeLast().toString(), node);
  }

  private Node resolveUpstream(DynamicTableDefinition upstream, QueryContext parent) {
    try {
      return resolve(upstream, parent);
    } catch (WeirException failure) {
      throw UpstreamException.failed(upstream, failure.code());
    }
  }

  /** Resolves one table's query as its author. */
  Node resolve(DynamicTableDefinition definition, QueryContext parent) {
    Caller author = catalog.loadAuthor(definition.author());
    QueryContext context = contextOf(definition, author, definition.query().sql(), parent);
    return new Node(
        author,
        RefreshQuery.resolve(definition, parsed::get, query -> sessions.resolve(context, query)));
  }

  static TableIdentifier nameOf(ResolvedTable table) {
    return TableIdentifier.of(
        Namespace.of(table.name().namespace().split("\\.", -1)), table.name().name());
  }

  private static QueryContext contextOf(
      DynamicTableDefinition definition, Caller author, String sql, QueryContext parent) {
    QueryRequest request =
        QueryRequest.of(author, sql, parent.origin())
            .withReceivesWarnings(parent.deliversWarnings())
            .withDefaultNamespace(definition.query().defaultNamespace())
            .withCluster(definition.schedule().cluster())
            .withoutCache()
            .withTimeZone(ZoneId.of(definition.query().timeZone()));
    return new QueryContext(parent.queryId(), request, parent.submitted(), parent.deadline());
  }

  private static WeirException cycle(List<TableIdentifier> path, TableIdentifier repeated) {
    String tables =
        Stream.concat(path.stream().skip(path.indexOf(repeated)), Stream.of(repeated))
            .map(TableIdentifier::toString)
            .collect(Collectors.joining(" -> "));
    return new WeirException(
        ErrorCode.CYCLIC_VIEW,
        "a dynamic table cannot depend on itself: " + tables,
        "Change one of these tables, or a view between them.");
  }
}
