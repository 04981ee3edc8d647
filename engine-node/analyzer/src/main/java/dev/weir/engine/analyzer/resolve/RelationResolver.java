package dev.weir.engine.analyzer.resolve;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.WritePolicies;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.view.ViewMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the table and view names in a statement, and recursively in its views. Selects each
 * table's snapshot and checks the caller's privileges. Views are read with the caller's privileges,
 * so a view never exposes data that the caller could not read from its tables. Unattended work is
 * further subject to {@link AuthorLimits}. Thread-safe.
 */
public final class RelationResolver {
  private static final int CACHED_NAMES_MAX = 10_000;

  private final RelationSource meta;
  private final IcebergMetadataCache metadata;
  private final StatementParser parser;
  private final PolicySnapshots policySnapshots;
  private final ForeignCatalog foreignCatalog;
  private final EngineConfig.Statement limits;
  private final Cache<String, ViewDefinition> views =
      Caffeine.newBuilder().maximumSize(CACHED_NAMES_MAX).build();

  /**
   * The table and view names that each statement needed when it was last resolved, including names
   * inside views. With them, resolving the statement again takes a single catalog call.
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
      IcebergMetadataCache metadata,
      StatementParser parser,
      EngineConfig.Statement limits) {
    this(meta, metadata, parser, limits, ForeignCatalog.NONE);
  }

  /** Creates a resolver that also resolves foreign tables. */
  public RelationResolver(
      RelationSource meta,
      IcebergMetadataCache metadata,
      StatementParser parser,
      EngineConfig.Statement limits,
      ForeignCatalog foreignCatalog) {
    this.foreignCatalog = foreignCatalog;
    this.meta = meta;
    this.metadata = metadata;
    this.parser = parser;
    this.policySnapshots = new PolicySnapshots(parser);
    this.limits = limits;
  }

  /** Looks up names for a compute node, with the states in which it must read foreign tables. */
  public ResolveResponse lookUpPinned(Caller caller, Collection<RelationName> names) {
    ResolveResponse found = meta.resolve(caller, names);
    ForeignResolver foreign = new ForeignResolver(foreignCatalog, metadata, meta, caller);
    return found.toBuilder()
        .clearRelations()
        .addAllRelations(found.getRelationsList().stream().map(foreign::pin).toList())
        .build();
  }

  /** Returns the default source of relations. */
  public RelationSource source() {
    return meta;
  }

  /**
   * Like {@link #resolve(RelationSource, Caller, ParsedStatement, String, Pin)}, using the default
   * source.
   */
  public Resolution resolve(
      Caller caller, ParsedStatement statement, String defaultNamespace, Pin defaultPin) {
    return resolve(meta, caller, statement, defaultNamespace, defaultPin);
  }

  /**
   * Resolves the names of a statement.
   *
   * @param source looks up the relations
   * @param defaultPin selects the snapshot of every table that has no AT clause
   * @throws WeirException TABLE_NOT_FOUND, PERMISSION_DENIED, CYCLIC_VIEW, or VALUE_ERROR for a
   *     time at which a table had no snapshot
   */
  public Resolution resolve(
      RelationSource source,
      Caller caller,
      ParsedStatement statement,
      String defaultNamespace,
      Pin defaultPin) {
    if (statement.tables().isEmpty()) {
      return new Resolution(Map.of(), defaultPin);
    }
    String closureKey = statement.fingerprint() + '|' + defaultNamespace + '|' + caller.tenant();
    Set<RelationName> names = new LinkedHashSet<>();
    Set<RelationName> previous = closures.getIfPresent(closureKey);
    if (previous != null) {
      names.addAll(previous);
    }
    for (TableReference reference : statement.tables().values()) {
      RelationName name = RelationName.of(reference.path(), defaultNamespace);
      if (!SchemaViews.contains(name.folded())) {
        names.add(name);
      }
      RelationName temporary = TemporaryNames.candidate(reference, caller);
      if (temporary != null) {
        names.add(temporary);
      }
    }
    CaseInsensitiveLookup spellings = new CaseInsensitiveLookup(source, caller);
    for (int attempt = 0; attempt <= limits.viewDepthMax(); attempt++) {
      Map<RelationName, Relation> fetched = spellings.resolve(names);
      ViewExpansion expansion =
          new ViewExpansion(source, caller, fetched, spellings, defaultNamespace, defaultPin);
      expansion.expand(statement);
      if (expansion.missing.isEmpty()) {
        closures.put(closureKey, Set.copyOf(expansion.used));
        Resolution resolution =
            new Resolution(
                expansion.relations,
                defaultPin,
                expansion.names,
                List.copyOf(expansion.sources),
                Collections.unmodifiableSet(expansion.temporary),
                expansion.scoped);
        ViewCycles.check(resolution, limits.viewDepthMax());
        MacroAccess.requireKinds(statement, defaultNamespace, resolution);
        // Pinned relations have passed this check, and lack the policies that it compares.
        if (caller.unattended() && !(source instanceof PinnedRelations)) {
          new MacroCallers(resolution, expansion.authors)
              .check(
                  statement.references().stream()
                      .map(reference -> resolution.key(reference, defaultNamespace, defaultPin))
                      .toList());
        }
        return resolution;
      }
      // Request all names again, not only the new names, so that the response is a consistent view
      // of the catalog.
      names.addAll(expansion.missing);
    }
    throw new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "views are nested too deeply",
        "Nest views at most " + limits.viewDepthMax() + " levels deep.");
  }

  /** One pass that expands a statement's views using the relations fetched so far. */
  private final class ViewExpansion {
    private final Caller caller;
    private final Map<RelationName, Relation> fetched;
    private final CaseInsensitiveLookup spellings;
    private final AuthorLimits authors;
    private final ForeignResolver foreignTables;
    private final String defaultNamespace;
    private final Pin defaultPin;
    private final Map<RelationKey, ResolvedRelation> relations = new LinkedHashMap<>();
    private final Map<RelationName, RelationName> names = new LinkedHashMap<>();
    private final Set<RelationName> missing = new LinkedHashSet<>();
    private final Set<OutputAccess.Source> sources = new LinkedHashSet<>();
    private final Set<RelationName> used = new LinkedHashSet<>();
    private final Set<TableReference> temporary =
        Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean scoped;

    ViewExpansion(
        RelationSource source,
        Caller caller,
        Map<RelationName, Relation> fetched,
        CaseInsensitiveLookup spellings,
        String defaultNamespace,
        Pin defaultPin) {
      this.caller = caller;
      this.fetched = fetched;
      this.spellings = spellings;
      this.foreignTables = new ForeignResolver(foreignCatalog, metadata, source, caller);
      this.authors = new AuthorLimits(source, caller, fetched.values());
      this.defaultNamespace = defaultNamespace;
      this.defaultPin = defaultPin;
    }

    private record Scope(
        ParsedStatement statement, String namespace, Pin pin, @Nullable ResolvedView view) {
      boolean topLevel() {
        return view == null;
      }

      List<String> authors() {
        return view == null ? List.of() : view.authors();
      }
    }

    void expand(ParsedStatement statement) {
      Deque<Scope> pending = new ArrayDeque<>();
      pending.add(new Scope(statement, defaultNamespace, defaultPin, null));
      while (!pending.isEmpty()) {
        Scope scope = pending.poll();
        // An unknown function is reported before an unknown table.
        Collection<TableReference> all = scope.statement().tables().values();
        all.stream().filter(TableReference::isMacro).forEach(call -> resolve(call, scope, pending));
        all.stream()
            .filter(each -> !each.isMacro())
            .forEach(table -> resolve(table, scope, pending));
      }
    }

    private void resolve(TableReference reference, Scope scope, Deque<Scope> pending) {
      Pin pin = Pin.of(reference, scope.pin());
      RelationName written = nameOf(reference, scope);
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
            new RelationKey(name, pin),
            authors.schema(spellings, scope.authors(), metadata).named(name, pin));
        return;
      }
      Relation relation = fetched.get(written);
      if (relation == null) {
        missing.add(written);
        return;
      }
      if (NativeQueries.isVirtual(written)) {
        relations.put(
            new RelationKey(written, pin),
            NativeQueries.resolve(relation, reference, pin, caller, authors, scope.view()));
        used.add(written);
        sources.add(NativeQueries.source(written));
        return;
      }
      authorize(relation, written, reference, scope);
      if (reference.atUnit() != null) {
        caller.requireHistory();
      }
      RelationName name = RelationName.of(relation.getName());
      names.put(written, name);
      used.add(written);
      RelationKey key = new RelationKey(name, pin, scope.authors());
      Privilege write = RelationKey.findWrite(reference).orElse(null);
      if (write != null && scope.topLevel() && relation.getKind() == RelationKind.TABLE) {
        key = key.forWrite(write);
        relation =
            relation.toBuilder().setPolicy(WritePolicies.of(relation.getPolicy(), write)).build();
      }
      add(key, relation, reference, scope, pending);
      if (relation.getScoped()) {
        scoped = true;
      } else {
        sources.add(
            OutputAccess.Source.of(
                relation,
                schemaId(relation),
                policySnapshots.of(relation.getPolicy(), key, relations)));
      }
    }

    private void add(
        RelationKey key,
        Relation own,
        TableReference reference,
        Scope scope,
        Deque<Scope> pending) {
      if (relations.containsKey(key)) {
        return;
      }
      if (relations.size() >= limits.tablesMax()) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "the statement reads more than " + limits.tablesMax() + " tables and views",
            "Split the statement into smaller statements.");
      }
      boolean limited = !scope.authors().isEmpty();
      Relation relation = limited ? authors.apply(own, scope.view()) : own;
      SnapshotPolicy.requireOpen(key.name(), relation.getPolicy());
      for (Relation source : relation.getPolicy().getSourcesList()) {
        relations.computeIfAbsent(
            RelationKey.policySource(RelationName.of(source.getName())),
            absent -> rows(absent, source, reference));
      }
      if (relation.getKind() == RelationKind.TABLE || isExternal(relation)) {
        ResolvedRelation table = rows(key, relation, reference);
        ResolvedRelation unlimited = limited ? rows(key, own, reference) : table;
        if (limited && AuthorLimits.hasSameRows(table, unlimited)) {
          relations.putIfAbsent(new RelationKey(key.name(), key.pin()), unlimited);
        } else {
          relations.put(key, table);
        }
      } else {
        ResolvedView view =
            view(
                key.name(), relation, key.pin(), authors.inside(relation, key.authors(), metadata));
        relations.put(key, view);
        ViewDefinition definition = view.definition();
        pending.add(
            new Scope(definition.statement(), definition.defaultNamespace(), key.pin(), view));
      }
    }

    private ResolvedRelation rows(RelationKey key, Relation relation, TableReference reference) {
      Caller requester = key.pin().equals(defaultPin) ? caller : null;
      if (relation.getKind() == RelationKind.TABLE) {
        TableMetadata own = metadata.table(relation.getMetadataLocation());
        return table(key.name(), relation, own, key.pin(), requester);
      }
      ForeignTable foreign = foreignTables.find(relation);
      if (foreign == null) {
        return external(key.name(), relation, reference, key.pin());
      }
      SnapshotPolicy.requireFormerNamesMasked(key.name(), relation.getPolicy(), foreign);
      return foreign.files() == null
          ? table(key.name(), relation, foreign.metadata(), key.pin(), requester)
              .withForeign(foreign)
          : ForeignResolver.listing(key, relation.getPolicy(), foreign, requester == null);
    }

    /**
     * Returns the name that a reference means. A permanent view never reads a temporary table, and
     * a temporary view does not shadow a name in its own query.
     */
    private RelationName nameOf(TableReference reference, Scope scope) {
      boolean inSession = scope.topLevel() || scope.view().name().isTemporary();
      RelationName candidate = inSession ? TemporaryNames.candidate(reference, caller) : null;
      if (candidate != null && !scope.topLevel()) {
        if (candidate.folded().equals(scope.view().name().folded())) {
          candidate = null;
        } else if (!fetched.containsKey(candidate)) {
          return candidate;
        }
      }
      if (candidate != null && TemporaryNames.exists(fetched.get(candidate))) {
        temporary.add(reference);
        return candidate;
      }
      RelationName written = RelationName.of(reference.path(), scope.namespace());
      if (written.isTemporary() && !inSession && Scopes.has(caller)) {
        throw new WeirException(
            ErrorCode.TABLE_NOT_FOUND,
            "a view reads " + written + ", but views cannot read temporary tables",
            "Recreate the view over a permanent table.");
      }
      return written;
    }

    private void authorize(
        Relation relation, RelationName written, TableReference reference, Scope scope) {
      if (reference.isMacro()) {
        MacroAccess.require(
            relation,
            written,
            scope.topLevel() && reference.start() >= 0
                ? scope.statement().position(reference.start(), reference.length())
                : null);
        return;
      }
      boolean unknown =
          relation.getKind() == RelationKind.RELATION_KIND_UNSPECIFIED
              || relation.getKind() == RelationKind.UNRECOGNIZED
              || relation.getPolicy().getPrivilegesCount() == 0;
      if (unknown && !scope.topLevel()) {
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

  /**
   * @param requester null if an AT clause, rather than the request, selects the snapshot
   */
  private ResolvedTable table(
      RelationName name,
      Relation relation,
      TableMetadata table,
      Pin pin,
      @Nullable Caller requester) {
    ResolvedTable chosen =
        requester == null || pin.epochMillis() == null
            ? SnapshotResolver.choose(name, relation.getPolicy(), table, pin)
            : SnapshotResolver.chooseAsOf(
                name, relation.getPolicy(), table, pin, requester.unattended());
    DistinctColumns.require(name.toString(), chosen.schema());
    return SnapshotPolicy.apply(chosen);
  }

  private int schemaId(Relation relation) {
    return relation.getKind() == RelationKind.TABLE
        ? metadata.table(relation.getMetadataLocation()).currentSchemaId()
        : metadata.view(relation.getMetadataLocation()).currentSchemaId();
  }

  private boolean isExternal(Relation relation) {
    return metadata
        .view(relation.getMetadataLocation())
        .properties()
        .containsKey(ResolvedExternalTable.CONNECTION);
  }

  /**
   * Resolves a table of an external database. Such a table has no snapshots, so its current rows
   * are read even if the request asks for all tables as of one timestamp, as dashboard requests do.
   */
  private ResolvedExternalTable external(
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
    ResolvedExternalTable table =
        new ResolvedExternalTable(
            name,
            relation.getPolicy(),
            pin,
            view.schema(),
            view.properties(),
            relation.getMetadataLocation());
    DistinctColumns.requireMasksApply(table);
    return table;
  }

  private ResolvedView view(RelationName name, Relation relation, Pin pin, List<String> authors) {
    if (pin.snapshotId() != null || pin.ref() != null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "view " + name + " has no snapshots of its own",
          "Use AT (TIMESTAMP => …), which applies to the view's underlying tables.");
    }
    String location = relation.getMetadataLocation();
    ViewDefinition definition =
        views.get(location, key -> ViewDefinition.of(name, key, metadata.view(key), parser));
    if (!SequenceCalls.list(definition.statement()).isEmpty()) {
      throw SequenceCalls.refusedIn("the " + MacroNames.describe("view", name.toString()));
    }
    return new ResolvedView(name, relation.getPolicy(), pin, definition, authors);
  }
}
