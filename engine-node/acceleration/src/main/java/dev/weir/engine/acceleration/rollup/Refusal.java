package dev.weir.engine.acceleration.rollup;

import dev.weir.contracts.query.RollupUse;

/** The reason why no rollup serves an aggregate. */
enum Refusal {
  DISABLED("rollups are disabled"),
  SMALL_TABLE("the table is too small"),
  EXTERNAL("the query reads an external database"),
  POLICY("a policy is not deterministic"),
  RARE("the query has not run often enough"),
  BUILDING("the rollup is being built"),
  CHANGED("too many data files were changed or compacted since the rollup was built"),
  TOO_MANY_GROUPS("the grouped and filtered columns have too many values"),
  TOO_LONG("the keys and aggregates are too long"),
  TYPE("a rollup cannot store the type of a key or aggregate"),
  NO_SPACE("the rollup does not fit in the cache"),
  DAMAGED("a rollup file was damaged"),
  BUILD_FAILED("the rollup could not be built"),
  REWRITE_FAILED("the query could not be rewritten for the rollup");

  private final String detail;

  Refusal(String detail) {
    this.detail = detail;
  }

  RollupUse toUse() {
    return RollupUse.none(detail);
  }
}
