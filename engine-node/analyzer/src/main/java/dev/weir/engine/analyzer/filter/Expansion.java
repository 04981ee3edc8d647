package dev.weir.engine.analyzer.filter;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.scope.ScopeResolver;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The query of a statement, or of a common table expression (CTE) or view at one place that reads
 * it. Each reference has its own expansion, so a filter can restrict one and not another. An
 * expansion equals only itself.
 */
public final class Expansion {
  /** References multiply along a chain of CTEs. */
  private static final int REFERENCES_MAX = 20_000;

  private static final int DEPTH_MAX = 100;

  private final ParsedStatement statement;
  private final @Nullable ResolvedView view;
  private final ScopeResolver scopes;
  private final Query query;
  private final @Nullable Reference parent;
  private final Map<Node, Reference> references = new IdentityHashMap<>();

  private Expansion(
      ParsedStatement statement,
      @Nullable ResolvedView view,
      ScopeResolver scopes,
      Query query,
      @Nullable Reference parent) {
    this.statement = statement;
    this.view = view;
    this.scopes = scopes;
    this.query = query;
    this.parent = parent;
  }

  /** A name in a FROM clause of an expansion. A reference equals only itself. */
  public static final class Reference {
    private final Expansion owner;
    private final FromItem.Table node;
    private final @Nullable RelationKey key;
    private final @Nullable ResolvedRelation relation;
    private @Nullable Expansion target;

    private Reference(
        Expansion owner,
        FromItem.Table node,
        @Nullable RelationKey key,
        @Nullable ResolvedRelation relation) {
      this.owner = owner;
      this.node = node;
      this.key = key;
      this.relation = relation;
    }

    public FromItem.Table node() {
      return node;
    }

    /** Returns the key of the table or view; null for a CTE. */
    public @Nullable RelationKey key() {
      return key;
    }

    /** Returns the view or CTE; null for a table, and for a recursive CTE within itself. */
    public @Nullable Expansion target() {
      return target;
    }

    @Nullable ResolvedRelation relation() {
      return relation;
    }

    /** Lists the nodes around the reference, from the innermost to the statement's root. */
    List<Step> path() {
      List<Step> steps = new ArrayList<>();
      for (Reference at = this; at != null; at = at.owner.parent) {
        for (Node child = at.node; child != at.owner.query; child = child.parent()) {
          steps.add(new Step(new Place(at.owner, child.parent()), child));
        }
      }
      return steps;
    }
  }

  /** A node within an expansion. */
  record Place(Expansion in, Node node) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Place place && place.in == in && place.node == node;
    }

    @Override
    public int hashCode() {
      return 31 * in.hashCode() + System.identityHashCode(node);
    }
  }

  /** A node on the path of a reference, and its child that contains the reference. */
  record Step(Place place, Node child) {
    Node node() {
      return place.node();
    }

    Expansion in() {
      return place.in();
    }
  }

  /** A statement with all references to tables and views, in the order of the text. */
  record Tree(Expansion root, List<Reference> relations) {}

  /** Expands a statement. Returns empty if the result would exceed the limits. */
  static Optional<Tree> of(ParsedStatement statement, String namespace, Resolution resolution) {
    ScopeResolver scopes = ScopeResolver.of(statement, namespace, resolution);
    Expansion root = new Expansion(statement, null, scopes, statement.root(), null);
    Expander expander = new Expander(namespace, resolution);
    return expander.expand(root)
        ? Optional.of(new Tree(root, expander.relations))
        : Optional.empty();
  }

  /** Returns the statement or view definition whose text contains the query. */
  public ParsedStatement statement() {
    return statement;
  }

  /** Returns the view whose text contains the query; null for the statement's own text. */
  public @Nullable ResolvedView view() {
    return view;
  }

  ScopeResolver scopes() {
    return scopes;
  }

  public Query query() {
    return query;
  }

  /** Returns the reference of a node from {@link #listOwn}; null unless it is a table name. */
  public @Nullable Reference reference(Node node) {
    return references.get(node);
  }

  /** Lists a node and its descendants in preorder, without the definitions of CTEs. */
  public static <T extends Node> List<T> listOwn(Node root, Class<T> type) {
    List<T> found = new ArrayList<>();
    root.walk(
        node -> {
          if (type.isInstance(node)) {
            found.add(type.cast(node));
          }
          return !(node instanceof Query.Cte);
        });
    return found;
  }

  /** Returns whether a node reads any table or view. */
  boolean readsRelation(Node root) {
    return listOwn(root, FromItem.Table.class).stream()
        .map(references::get)
        .anyMatch(
            each ->
                each.key != null
                    || (each.target != null && each.target.readsRelation(each.target.query)));
  }

  /** Returns the tables and views that a node reads, also through views and CTEs. */
  Set<RelationName> listRelations(Node root) {
    Set<RelationName> names = new HashSet<>();
    for (FromItem.Table node : listOwn(root, FromItem.Table.class)) {
      Reference reference = references.get(node);
      if (reference.key != null) {
        names.add(reference.key.name());
      }
      if (reference.target != null) {
        names.addAll(reference.target.listRelations(reference.target.query));
      }
    }
    return names;
  }

  private static final class Expander {
    private final String namespace;
    private final Resolution resolution;
    private final List<Reference> relations = new ArrayList<>();
    private final Map<Query, List<FromItem.Table>> tables = new IdentityHashMap<>();
    private final Set<Query> open = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<ResolvedView, ScopeResolver> viewScopes = new IdentityHashMap<>();
    private int count;

    Expander(String namespace, Resolution resolution) {
      this.namespace = namespace;
      this.resolution = resolution;
    }

    /** Returns false if a limit was reached. */
    boolean expand(Expansion in) {
      open.add(in.query);
      for (FromItem.Table node :
          tables.computeIfAbsent(in.query, query -> listOwn(query, FromItem.Table.class))) {
        Reference reference = reference(in, node);
        in.references.put(node, reference);
        if (++count > REFERENCES_MAX
            || open.size() > DEPTH_MAX
            || (reference.target != null && !expand(reference.target))) {
          return false;
        }
      }
      open.remove(in.query);
      return true;
    }

    private Reference reference(Expansion in, FromItem.Table node) {
      TableReference table = in.statement.tables().get(node);
      if (table == null) {
        Reference reference = new Reference(in, node, null, null);
        Query definition = node.findCte().query();
        if (!open.contains(definition)) {
          reference.target = new Expansion(in.statement, in.view, in.scopes, definition, reference);
        }
        return reference;
      }
      RelationKey key =
          in.view == null
              ? resolution.key(table, namespace, resolution.defaultPin())
              : resolution.key(table, in.view);
      Reference reference = new Reference(in, node, key, resolution.relations().get(key));
      if (reference.relation instanceof ResolvedView view) {
        ParsedStatement definition = view.definition().statement();
        ScopeResolver scopes =
            viewScopes.computeIfAbsent(view, _ -> ScopeResolver.of(view, resolution));
        reference.target = new Expansion(definition, view, scopes, definition.root(), reference);
      }
      relations.add(reference);
      return reference;
    }
  }
}
