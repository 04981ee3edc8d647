package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Detects views that refer to themselves and views that are nested too deeply. */
final class ViewCycles {
  private final Resolution resolution;
  private final int depthMax;
  private final Map<RelationKey, Integer> depths = new HashMap<>();
  private final List<RelationKey> path = new ArrayList<>();

  private ViewCycles(Resolution resolution, int depthMax) {
    this.resolution = resolution;
    this.depthMax = depthMax;
  }

  static void check(Resolution resolution, int depthMax) {
    ViewCycles cycles = new ViewCycles(resolution, depthMax);
    resolution.relations().keySet().forEach(cycles::depth);
  }

  private int depth(RelationKey key) {
    Integer known = depths.get(key);
    if (known != null) {
      return known;
    }
    if (!(resolution.relations().get(key) instanceof ResolvedView view)) {
      depths.put(key, 0);
      return 0;
    }
    int start = path.indexOf(key);
    if (start >= 0) {
      String cycle =
          path.subList(start, path.size()).stream()
              .map(step -> MacroNames.shown(step.name().toString()))
              .collect(Collectors.joining(" → "));
      throw new WeirException(
          ErrorCode.CYCLIC_VIEW,
          MacroNames.describe("view", view.name().toString())
              + " refers to itself: "
              + cycle
              + " → "
              + MacroNames.shown(key.name().toString()),
          "Break the cycle by changing one of the views with CREATE OR REPLACE VIEW.");
    }
    if (path.size() >= depthMax) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "views are nested more than " + depthMax + " levels deep",
          "Materialize one of the nested views as a table.");
    }
    path.add(key);
    int deepest = 0;
    for (TableReference reference : view.definition().statement().tables().values()) {
      deepest = Math.max(deepest, depth(resolution.key(reference, view)));
    }
    path.removeLast();
    depths.put(key, deepest + 1);
    return deepest + 1;
  }
}
