package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All relations that a statement reads, with views expanded, from one consistent state of the
 * catalog. Immutable.
 *
 * @param relations the relations referenced by the statement, its views or their policies
 * @param defaultPin selects the snapshot of tables that have no AT clause
 * @param spellings maps each name as written to its spelling in the catalog
 * @param sources the relations' catalog identities, for {@link #access}
 * @param temporary the unqualified references that mean a temporary table; compared by identity,
 *     because an equal reference in a view does not
 * @param scoped whether a relation has its name only in the caller's session or transaction
 */
public record Resolution(
    Map<RelationKey, ResolvedRelation> relations,
    Pin defaultPin,
    Map<RelationName, RelationName> spellings,
    List<OutputAccess.Source> sources,
    Set<TableReference> temporary,
    boolean scoped) {

  /** Creates a resolution whose references are all spelled as in the catalog. */
  public Resolution(Map<RelationKey, ResolvedRelation> relations, Pin general) {
    this(relations, general, Map.of(), List.of(), Set.of(), false);
  }

  /**
   * Returns the relations without the tables that only policies read, which are hidden from the
   * caller.
   */
  public Map<RelationKey, ResolvedRelation> visible() {
    if (!hasPolicySources()) {
      return relations;
    }
    Map<RelationKey, ResolvedRelation> visible = new LinkedHashMap<>(relations);
    visible.keySet().removeIf(RelationKey::isPolicySource);
    return visible;
  }

  /** Returns whether a row filter or mask reads a table. */
  public boolean hasPolicySources() {
    return relations.keySet().stream().anyMatch(RelationKey::isPolicySource);
  }

  /** Returns the nodes of a type in a statement and in the views that it reads. */
  public <T extends Node> List<T> findAll(ParsedStatement statement, Class<T> type) {
    List<T> all = new ArrayList<>(statement.root().findAll(type));
    for (ResolvedRelation relation : relations.values()) {
      if (relation instanceof ResolvedView view) {
        all.addAll(view.definition().statement().root().findAll(type));
      }
    }
    return all;
  }

  /**
   * Returns the permissions that a user needs in order to see the statement's result rows and error
   * messages.
   */
  public OutputAccess access(Caller caller) {
    boolean personal =
        schemaRows() != null
            || scoped
            || relations.values().stream()
                .anyMatch(
                    relation ->
                        relation instanceof ResolvedTable table
                            && SnapshotPolicy.readsDropped(table));
    return new OutputAccess(sources, personal ? OutputAccess.personal(caller).producer() : null);
  }

  /**
   * Returns whether any row filter applies or a mask reads a table, in which case the tables' row
   * counts must be hidden too.
   */
  public boolean hasRowFilter() {
    return hasPolicySources()
        || relations.values().stream()
            .anyMatch(relation -> relation.policy().getRowFiltersCount() > 0);
  }

  /**
   * Returns the key of a table reference in {@link #relations}. {@code defaultNamespace} and {@code
   * pin} apply if the reference has no namespace or no AT clause.
   */
  public RelationKey key(TableReference reference, String defaultNamespace, Pin pin) {
    RelationName written =
        temporary.contains(reference)
            ? new RelationName(Scopes.TEMPORARY, reference.path().getFirst())
            : RelationName.of(reference.path(), defaultNamespace);
    RelationKey key =
        new RelationKey(spellings.getOrDefault(written, written), Pin.of(reference, pin));
    return RelationKey.findWrite(reference)
        .map(key::forWrite)
        .filter(relations::containsKey)
        .orElse(key);
  }

  /** Returns the key of a table reference in a view's query. */
  public RelationKey key(TableReference reference, ResolvedView view) {
    RelationKey own = key(reference, view.definition().defaultNamespace(), view.pin());
    RelationKey limited = new RelationKey(own.name(), own.pin(), view.authors());
    // A table has a separate key only if the authors' policies change its rows.
    return relations.containsKey(limited) ? limited : own;
  }

  /**
   * Returns the relations whose names equal {@code name} ignoring case, including {@code name}
   * itself, sorted.
   */
  public List<RelationName> caseVariants(RelationName name) {
    RelationName folded = name.folded();
    return visible().keySet().stream()
        .map(RelationKey::name)
        .filter(other -> other.folded().equals(folded))
        .distinct()
        .sorted(Comparator.comparing(RelationName::toString))
        .toList();
  }

  /**
   * Returns the relation that a table reference reads. Never null, because resolution would have
   * failed.
   */
  public ResolvedRelation find(TableReference reference, String defaultNamespace, Pin pin) {
    return relations.get(key(reference, defaultNamespace, pin));
  }

  /** Returns the Iceberg tables, ordered by name and then by the requested snapshot. */
  public List<ResolvedTable> tables() {
    return relations.values().stream()
        .flatMap(r -> r instanceof ResolvedTable table ? Stream.of(table) : Stream.empty())
        .sorted(
            Comparator.comparing((ResolvedTable table) -> table.name().toString())
                .thenComparing(table -> table.pin().toString()))
        .toList();
  }

  /** Returns the foreign tables whose entries in the catalog have outdated columns. */
  public List<ResolvedTable> staleForeignTables() {
    List<ResolvedTable> stale = new ArrayList<>();
    for (ResolvedRelation relation : relations.values()) {
      if (relation instanceof ResolvedTable table
          && table.foreign() != null
          && table.foreign().entry().stale()) {
        stale.add(table);
      }
    }
    return stale;
  }

  /** Returns the views, in no particular order. */
  public List<ResolvedView> views() {
    return relations.values().stream()
        .flatMap(r -> r instanceof ResolvedView view ? Stream.of(view) : Stream.empty())
        .toList();
  }

  /** Refuses a view in another dialect, in which the same text can have other values. */
  public void requireNoForeignView() {
    ResolvedView view =
        views().stream()
            .filter(each -> each.definition().foreignDialect() != null)
            .findFirst()
            .orElse(null);
    if (view != null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the view %s is written in the dialect %s, so DuckDB may compute other values for it"
              .formatted(view.name(), view.definition().foreignDialect()),
          "Check its query with SHOW CREATE VIEW, and create a view in Weir from it: under another name, or after DROP VIEW.");
    }
  }

  /** Returns the texts of a statement and of its views and macros, in DuckDB's dialect. */
  public Stream<String> texts(ParsedStatement statement) {
    return Stream.concat(
        Stream.of(statement.sql()),
        views().stream().map(view -> view.definition().statement().sql()));
  }

  /** Returns whether a view or macro was translated from PostgreSQL's dialect. */
  public boolean hasTranslatedView() {
    return views().stream().anyMatch(view -> view.definition().translated());
  }

  /** Returns the views that store macros. */
  public List<ResolvedView> macros() {
    return views().stream().filter(view -> view.definition().macro() != null).toList();
  }

  /** Returns a copy with other versions of the same relations. */
  public Resolution withRelations(Map<RelationKey, ResolvedRelation> replaced) {
    return new Resolution(replaced, defaultPin, spellings, sources, temporary, scoped);
  }

  /**
   * Returns the contents of {@code information_schema} for the statement, or null if the statement
   * does not read it.
   */
  public @Nullable String schemaRows() {
    return relations.values().stream()
        .flatMap(
            r -> r instanceof ResolvedSchemaView view ? Stream.of(view.rows()) : Stream.empty())
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns whether the statement reads an external table, whose data can change without notice.
   */
  public boolean readsExternal() {
    return relations.values().stream().anyMatch(ResolvedExternalTable.class::isInstance);
  }

  /**
   * Returns whether all of the statement's relations are deterministic, which excludes external
   * tables and non-deterministic views.
   */
  public boolean repeatable() {
    return !readsExternal()
        && views().stream().allMatch(view -> view.definition().statement().repeatable());
  }

  /** Returns whether the statement or one of its views may use the caller's name. */
  public boolean mayUseUser(ParsedStatement statement) {
    return !statement.userNames().isEmpty()
        || views().stream().anyMatch(view -> !view.definition().statement().userNames().isEmpty());
  }

  /**
   * Returns the tables that the query reads, for its statistics, with external tables last. Only
   * users who may read all of these tables may see the result.
   */
  public List<PinnedTable> pinned() {
    Stream<PinnedTable> iceberg =
        withRelations(visible()).tables().stream()
            .map(
                table ->
                    new PinnedTable(
                        table.name().toString(),
                        table.snapshot() == null
                            ? null
                            : Long.toString(table.snapshot().snapshotId()),
                        table.snapshot() == null ? null : table.snapshot().timestampMillis()));
    Stream<PinnedTable> external =
        relations.values().stream()
            .filter(ResolvedExternalTable.class::isInstance)
            .map(table -> new PinnedTable(table.name().toString(), null, null))
            .sorted(Comparator.comparing(PinnedTable::name));
    return Stream.concat(iceberg, external).distinct().toList();
  }
}
