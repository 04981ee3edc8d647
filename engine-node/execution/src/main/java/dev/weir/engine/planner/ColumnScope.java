package dev.weir.engine.planner;

import java.util.List;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** Resolves a name in an expression to a column of one particular table. */
@FunctionalInterface
interface ColumnScope {

  /** Returns the column, or null if the name may refer to anything else. */
  @Nullable NestedField find(List<String> names);
}
