package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.SourceColumn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Traces the writes of one transaction through its temporary tables, which only one session can see
 * and which therefore never appear in lineage. Not thread-safe.
 */
final class TemporaryLineage {
  /** The permanent sources of the temporary tables that the transaction has written so far. */
  private final Map<String, Derivation> tables = new HashMap<>();

  static boolean isTemporary(String table) {
    return table.regionMatches(true, 0, Scopes.TEMPORARY + ".", 0, Scopes.TEMPORARY.length() + 1);
  }

  /**
   * Takes the writes of the next statement, and returns those to permanent tables with permanent
   * sources only.
   */
  List<Derivation> trace(List<Derivation> writes) {
    List<Derivation> permanent = new ArrayList<>();
    for (Derivation write : writes) {
      if (!isTemporary(write.target())) {
        permanent.add(expand(write));
      } else if (write.renamedFrom() != null) {
        tables.put(write.target(), lineageOf(write.renamedFrom()));
        tables.remove(write.renamedFrom());
      } else {
        Derivation added = expand(write);
        tables.put(
            write.target(), write.replaced() ? added : union(lineageOf(write.target()), added));
      }
    }
    return permanent;
  }

  /** The column lineage of a table that was filled before the transaction is unknown. */
  private Derivation lineageOf(String temporary) {
    return tables.getOrDefault(temporary, new Derivation(temporary, false, null, List.of(), null));
  }

  private Derivation expand(Derivation write) {
    if (write.sources().stream().noneMatch(TemporaryLineage::isTemporary)) {
      return write;
    }
    Set<String> sources = new TreeSet<>();
    boolean known = true;
    for (String source : write.sources()) {
      sources.addAll(isTemporary(source) ? lineageOf(source).sources() : List.of(source));
      known &= !isTemporary(source) || lineageOf(source).columns() != null;
    }
    // As without a temporary table, a target that is also a source retains its earlier lineage.
    boolean readsItself = sources.remove(write.target());
    return new Derivation(
        write.target(),
        write.replaced() && !readsItself,
        null,
        List.copyOf(sources),
        known ? expandColumns(write) : null);
  }

  private @Nullable Map<String, List<SourceColumn>> expandColumns(Derivation write) {
    if (write.columns() == null) {
      return null;
    }
    Map<String, List<SourceColumn>> columns = new LinkedHashMap<>();
    write
        .columns()
        .forEach(
            (name, sources) ->
                columns.put(
                    name,
                    sources.stream()
                        .flatMap(source -> origins(source).stream())
                        .filter(source -> !source.table().equals(write.target()))
                        .distinct()
                        .toList()));
    columns.values().removeIf(List::isEmpty);
    return columns;
  }

  private List<SourceColumn> origins(SourceColumn column) {
    Map<String, List<SourceColumn>> columns = lineageOf(column.table()).columns();
    return columns == null ? List.of(column) : columns.getOrDefault(column.column(), List.of());
  }

  private static Derivation union(Derivation first, Derivation second) {
    Map<String, List<SourceColumn>> columns = null;
    if (first.columns() != null && second.columns() != null) {
      columns = new LinkedHashMap<>(first.columns());
      for (Map.Entry<String, List<SourceColumn>> each : second.columns().entrySet()) {
        columns.merge(each.getKey(), each.getValue(), TemporaryLineage::union);
      }
    }
    return new Derivation(
        first.target(), false, null, union(first.sources(), second.sources()), columns);
  }

  private static <T> List<T> union(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
