package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedOutsideTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a statement reads, views unfolded, all at one point in the catalog's log.
 * Immutable.
 *
 * @param relations by what the statement, or a view behind it, calls them
 * @param general the pin of tables that the statement does not pin itself
 * @param spellings the catalog's name for each name as a reference writes it
 * @param sources the relations as the catalog identifies them, for {@link #access}
 */
public record Resolution(
    Map<RelationKey, ResolvedRelation> relations,
    Pin general,
    Map<RelationName, RelationName> spellings,
    List<OutputAccess.Source> sources) {

  /** For references that are all spelled as in the catalog. */
  public Resolution(Map<RelationKey, ResolvedRelation> relations, Pin general) {
    this(relations, general, Map.of(), List.of());
  }

  /** The permissions behind the rows and errors of the statement. */
  public OutputAccess access(Caller caller) {
    return new OutputAccess(
        sources, schemaRows() == null ? null : OutputAccess.personal(caller).producer());
  }

  /** Whether a row filter applies, which must also hide the row counts of the tables. */
  public boolean hasRowFilter() {
    return relations.values().stream()
        .anyMatch(relation -> relation.policy().getRowFiltersCount() > 0);
  }

  /** The key of a reference in a query with that default namespace and pin. */
  public RelationKey key(TableReference reference, String defaultNamespace, Pin pin) {
    RelationName written = RelationName.of(reference.path(), defaultNamespace);
    return new RelationKey(spellings.getOrDefault(written, written), Pin.of(reference, pin));
  }

  /** The relations whose names equal {@code name} except for case, itself included, sorted. */
  public List<RelationName> caseVariants(RelationName name) {
    RelationName folded = name.folded();
    return relations.keySet().stream()
        .map(RelationKey::name)
        .filter(other -> other.folded().equals(folded))
        .distinct()
        .sorted(Comparator.comparing(RelationName::toString))
        .toList();
  }

  /** What a reference of a query reads. Never null: resolving would have failed. */
  public ResolvedRelation find(TableReference reference, String defaultNamespace, Pin pin) {
    return relations.get(key(reference, defaultNamespace, pin));
  }

  /** The tables, in the order of their names, and of their pins where one is there twice. */
  public List<ResolvedTable> tables() {
    return relations.values().stream()
        .flatMap(r -> r instanceof ResolvedTable table ? Stream.of(table) : Stream.empty())
        .sorted(
            Comparator.comparing((ResolvedTable table) -> table.name().toString())
                .thenComparing(table -> table.pin().toString()))
        .toList();
  }

  /** The views, in no order. */
  public List<ResolvedView> views() {
    return relations.values().stream()
        .flatMap(r -> r instanceof ResolvedView view ? Stream.of(view) : Stream.empty())
        .toList();
  }

  /** What {@code information_schema} shows to the statement; null when it does not ask it. */
  public @Nullable String schemaRows() {
    return relations.values().stream()
        .flatMap(
            r -> r instanceof ResolvedSchemaView view ? Stream.of(view.rows()) : Stream.empty())
        .findFirst()
        .orElse(null);
  }

  /** Whether it reads databases outside, which change without a word. */
  public boolean readsOutside() {
    return relations.values().stream().anyMatch(ResolvedOutsideTable.class::isInstance);
  }

  /** Whether everything behind the statement always gives the same answer. */
  public boolean repeatable() {
    return !readsOutside()
        && views().stream().allMatch(view -> view.definition().statement().repeatable());
  }

  /**
   * The tables that the query reads, for its statistics. Tables of connected databases come last.
   * Only users who may read all of these tables may see the result.
   */
  public List<PinnedTable> pinned() {
    Stream<PinnedTable> own =
        tables().stream()
            .map(
                table ->
                    new PinnedTable(
                        table.name().toString(),
                        table.snapshot() == null
                            ? null
                            : Long.toString(table.snapshot().snapshotId()),
                        table.snapshot() == null ? null : table.snapshot().timestampMillis()));
    Stream<PinnedTable> outside =
        relations.values().stream()
            .filter(ResolvedOutsideTable.class::isInstance)
            .map(table -> new PinnedTable(table.name().toString(), null, null))
            .sorted(Comparator.comparing(PinnedTable::name));
    return Stream.concat(own, outside).distinct().toList();
  }
}
