package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.protocol.postgres.insert.BoundRows;
import dev.weir.engine.protocol.postgres.insert.InsertLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The unique values of the executions for one table that are certain to succeed. Not thread-safe.
 */
final class PredictedRows {
  private final Set<List<String>> keys = new HashSet<>();
  private final Map<List<String>, Set<List<@Nullable String>>> uniques = new HashMap<>();
  private @Nullable List<String> numbered;

  /**
   * Adds executions of one template, and sets their counts. Returns false if one of them may fail,
   * after which this object is unusable.
   */
  boolean add(List<PendingInsert> executions, InsertLayout layout) {
    List<List<String>> added = new ArrayList<>();
    for (PendingInsert execution : executions) {
      BoundRows rows = execution.bind(layout);
      if (rows == null || !rows.isCertain()) {
        return false;
      }
      added.addAll(Objects.requireNonNull(rows.keys()));
    }
    numbered = Objects.requireNonNullElse(numbered, layout.target().numbered());
    // A generated value can collide with a value that another execution gives.
    if (!numbered.equals(layout.target().numbered()) || !satisfyConstraints(executions, layout)) {
      return false;
    }
    switch (layout.onConflict()) {
      case FAIL -> {
        return findTaken(added, layout.target()).isEmpty();
      }
      case SKIP -> countSkipping(executions, layout);
      case UPDATE, REPLACE -> keys.addAll(added);
    }
    return true;
  }

  /** Returns whether executions of one template are certain to satisfy its constraints. */
  boolean satisfyConstraints(List<PendingInsert> executions, InsertLayout layout) {
    for (InsertTarget.Constraint constraint : layout.target().constraints()) {
      List<List<@Nullable String>> all = new ArrayList<>();
      for (PendingInsert execution : executions) {
        BoundRows rows = execution.bind(layout);
        List<List<@Nullable String>> values =
            rows == null ? null : layout.valuesOf(rows, constraint.columns());
        if (values == null) {
          return false;
        }
        all.addAll(values);
      }
      if (!satisfy(constraint, all)) {
        return false;
      }
    }
    return true;
  }

  private boolean satisfy(InsertTarget.Constraint constraint, List<List<@Nullable String>> rows) {
    if (!constraint.unique()) {
      return constraint.admits().test(rows);
    }
    List<List<@Nullable String>> complete =
        rows.stream().filter(row -> !row.contains(null)).toList();
    Set<List<@Nullable String>> seen =
        uniques.computeIfAbsent(constraint.columns(), _ -> new HashSet<>());
    return complete.isEmpty()
        || (complete.stream().allMatch(seen::add) && constraint.admits().test(complete));
  }

  /** Adds the keys of executions with ON CONFLICT DO NOTHING, and sets their counts. */
  void countSkipping(List<PendingInsert> executions, InsertLayout layout) {
    List<List<String>> added = new ArrayList<>();
    for (PendingInsert execution : executions) {
      added.addAll(Objects.requireNonNull(Objects.requireNonNull(execution.bind(layout)).keys()));
    }
    BitSet taken = findTaken(added, layout.target());
    int first = 0;
    for (PendingInsert execution : executions) {
      int rows = execution.shape().rowCount();
      execution.count(rows - taken.get(first, first + rows).cardinality());
      first += rows;
    }
  }

  /** Adds keys, and returns the indexes of those that are stored or were added before. */
  private BitSet findTaken(List<List<String>> added, InsertTarget target) {
    BitSet taken = target.storedKeys().find(added);
    for (int i = 0; i < added.size(); i++) {
      if (!keys.add(added.get(i))) {
        taken.set(i);
      }
    }
    return taken;
  }
}
