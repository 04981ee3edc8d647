package dev.weir.engine.analyzer.resolve;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedOutsideTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.view.ViewMetadata;

/**
 * Resolves the names in a statement, and recursively in its views, to pinned and authorized
 * relations. Views are read with the caller's privileges, so a view never exposes data that the
 * caller could not read from its tables. Thread-safe.
 */
public final class RelationResolver {
  private static final int CACHED_NAMES_MAX = 10_000;

  private final RelationSource meta;
  private final MetadataCache metadata;
  private final StatementParser parser;
  private final EngineConfig.Statement limits;
  private final Cache<String, ViewDefinition> views =
      Caffeine.newBuilder().maximumSize(CACHED_NAMES_MAX).build();

  /**
   * The names that each statement needed last time, including those in views, so that the next
   * resolution takes a single call.
   */
  private final Cache<String, Set<RelationName>> closures =
      Caffeine.newBuilder().maximumSize(CACHED_NAMES_MAX).build();

  /**
   * Creates the resolver.
   *
   * @param meta the default source of relations
   */
  public RelationResolver(
      RelationSource meta,
      MetadataCache metadata,
      StatementParser parser,
      EngineConfig.Statement limits) {
    this.meta = meta;
    this.metadata = metadata;
    this.parser = parser;
    this.limits = limits;
  }

  /**
   * Like {@link #resolve(RelationSource, Caller, ParsedStatement, String, Pin)}, using the default
   * source.
   */
  public Resolution resolve(
      Caller caller, ParsedStatement statement, String defaultNamespace, Pin general) {
    return resolve(meta, caller, statement, defaultNamespace, general);
  }

  /**
   * Resolves the names of a statement.
   *
   * @param source looks up the relations
   * @param general the pin of every table that has no AT clause
   * @throws WeirException TABLE_NOT_FOUND, PERMISSION_DENIED, CYCLIC_VIEW, or VALUE_ERROR for a
   *     time at which a table had no snapshot
   */
  public Resolution resolve(
      RelationSource source,
      Caller caller,
      ParsedStatement statement,
      String defaultNamespace,
      Pin general) {
    if (statement.tables().isEmpty()) {
      return new Resolution(Map.of(), general);
    }
    String closureKey = statement.fingerprint() + '|' + defaultNamespace + '|' + caller.tenant();
    Set<RelationName> names = new LinkedHashSet<>();
    Set<RelationName> known = closures.getIfPresent(closureKey);
    if (known != null) {
      names.addAll(known);
    }
    for (TableReference reference : statement.tables().values()) {
      RelationName name = RelationName.of(reference.path(), defaultNamespace);
      if (!SchemaViews.contains(name.folded())) {
        names.add(name);
      }
    }
    Spellings spellings = new Spellings(source, caller);
    for (int attempt = 0; attempt <= limits.viewDepthMax(); attempt++) {
      Map<RelationName, Relation> answers = spellings.resolve(names);
      Unfolding unfolding = new Unfolding(caller, answers, spellings, defaultNamespace, general);
      unfolding.unfold(statement);
      if (unfolding.missing.isEmpty()) {
        closures.put(closureKey, Set.copyOf(unfolding.used));
        Resolution resolution =
            new Resolution(
                unfolding.relations, general, unfolding.names, List.copyOf(unfolding.sources));
        ViewCycles.check(resolution, limits.viewDepthMax());
        return resolution;
      }
      // Request all names again, not only the new names, so that the response is a consistent view
      // of the catalog.
      names.addAll(unfolding.missing);
    }
    throw new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "views are nested too deeply",
        "Nest views at most " + limits.viewDepthMax() + " levels deep.");
  }

  /** One pass that expands a statement's views using the relations fetched so far. */
  private final class Unfolding {
    private final Caller caller;
    private final Map<RelationName, Relation> answers;
    private final Spellings spellings;
    private final String defaultNamespace;
    private final Pin general;
    private final Map<RelationKey, ResolvedRelation> relations = new LinkedHashMap<>();
    private final Map<RelationName, RelationName> names = new LinkedHashMap<>();
    private final Set<RelationName> missing = new LinkedHashSet<>();
    private final Set<OutputAccess.Source> sources = new LinkedHashSet<>();
    private final Set<RelationName> used = new LinkedHashSet<>();

    Unfolding(
        Caller caller,
        Map<RelationName, Relation> answers,
        Spellings spellings,
        String defaultNamespace,
        Pin general) {
      this.caller = caller;
      this.answers = answers;
      this.spellings = spellings;
      this.defaultNamespace = defaultNamespace;
      this.general = general;
    }

    private record Scope(ParsedStatement statement, String namespace, Pin pin, boolean users) {}

    void unfold(ParsedStatement statement) {
      Deque<Scope> open = new ArrayDeque<>();
      open.add(new Scope(statement, defaultNamespace, general, true));
      while (!open.isEmpty()) {
        Scope scope = open.poll();
        for (TableReference reference : scope.statement().tables().values()) {
          resolve(reference, scope, open);
        }
      }
    }

    private void resolve(TableReference reference, Scope scope, Deque<Scope> open) {
      Pin pin = Pin.of(reference, scope.pin());
      RelationName written = RelationName.of(reference.path(), scope.namespace());
      if (SchemaViews.contains(written.folded())) {
        if (reference.atUnit() != null) {
          throw new WeirException(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              written + " shows only the current catalog and does not support time travel",
              "Remove the AT clause.");
        }
        RelationName name = written.folded();
        names.put(written, name);
        relations.putIfAbsent(
            new RelationKey(name, pin), spellings.schema(metadata).named(name, pin));
        return;
      }
      Relation relation = answers.get(written);
      if (relation == null) {
        missing.add(written);
        return;
      }
      authorise(relation, written, reference, scope);
      sources.add(OutputAccess.Source.of(relation));
      RelationName name = RelationName.of(relation.getName());
      names.put(written, name);
      used.add(written);
      RelationKey key = new RelationKey(name, pin);
      if (relations.containsKey(key)) {
        return;
      }
      if (relations.size() >= limits.tablesMax()) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "the statement reads more than " + limits.tablesMax() + " tables and views",
            "Split the statement into smaller statements.");
      }
      if (relation.getKind() == RelationKind.TABLE) {
        relations.put(key, table(name, relation, pin));
      } else if (isOutside(relation)) {
        relations.put(key, outside(name, relation, reference, pin));
      } else {
        ResolvedView view = view(name, relation, pin);
        relations.put(key, view);
        ViewDefinition definition = view.definition();
        open.add(new Scope(definition.statement(), definition.defaultNamespace(), pin, false));
      }
    }

    private void authorise(
        Relation relation, RelationName written, TableReference reference, Scope scope) {
      boolean unknown =
          relation.getKind() == RelationKind.RELATION_KIND_UNSPECIFIED
              || relation.getKind() == RelationKind.UNRECOGNIZED
              || relation.getPolicy().getPrivilegesCount() == 0;
      if (unknown && !scope.users()) {
        throw new WeirException(
            ErrorCode.TABLE_NOT_FOUND,
            "a view reads " + written + ", which does not exist or is not visible to you",
            "Views are read with your privileges. Ask an administrator for SELECT on "
                + "the tables and views that the view reads.");
      }
      if (unknown) {
        throw new WeirException(
            ErrorCode.TABLE_NOT_FOUND,
            "table or view " + written + " does not exist",
            spellings.hint(written),
            reference.start() >= 0
                ? scope.statement().position(reference.start(), reference.length())
                : null,
            null);
      }
      if (!relation.getPolicy().getPrivilegesList().contains(Privilege.SELECT)) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            caller.principal()
                + " does not have the SELECT privilege on "
                + RelationName.of(relation.getName()),
            "Ask an administrator to run GRANT SELECT ON "
                + RelationName.of(relation.getName())
                + " TO ROLE ….");
      }
    }
  }

  private ResolvedTable table(RelationName name, Relation relation, Pin pin) {
    TableMetadata table = metadata.table(relation.getMetadataLocation());
    ResolvedTable chosen = SnapshotChoice.choose(name, relation.getPolicy(), table, pin);
    DistinctColumns.require(name.toString(), chosen.schema());
    return chosen;
  }

  private boolean isOutside(Relation relation) {
    return metadata
        .view(relation.getMetadataLocation())
        .properties()
        .containsKey(ResolvedOutsideTable.CONNECTION);
  }

  /**
   * Resolves an external table. It is always read in its current state, even if the request pins
   * all tables to one time, as dashboards do.
   */
  private ResolvedOutsideTable outside(
      RelationName name, Relation relation, TableReference reference, Pin pin) {
    if (reference.atUnit() != null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          name + " is in an external database and has no snapshots",
          "Remove the AT clause, or copy the rows into a table with CREATE TABLE … AS "
              + "SELECT.");
    }
    ViewMetadata view = metadata.view(relation.getMetadataLocation());
    DistinctColumns.require(name.toString(), view.schema());
    ResolvedOutsideTable table =
        new ResolvedOutsideTable(
            name,
            relation.getPolicy(),
            pin,
            view.schema(),
            view.properties(),
            relation.getMetadataLocation());
    DistinctColumns.requireMasksApply(table);
    return table;
  }

  private ResolvedView view(RelationName name, Relation relation, Pin pin) {
    if (pin.snapshotId() != null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "view " + name + " has no snapshots of its own",
          "Use AT (TIMESTAMP => …), which applies to the view's underlying tables.");
    }
    String location = relation.getMetadataLocation();
    ViewDefinition definition =
        views.get(location, key -> ViewDefinition.of(name, key, metadata.view(key), parser));
    return new ResolvedView(name, relation.getPolicy(), pin, definition);
  }
}
