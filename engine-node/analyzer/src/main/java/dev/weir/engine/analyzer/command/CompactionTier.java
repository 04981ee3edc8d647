package dev.weir.engine.analyzer.command;

/** The files that one step of a tiered compaction may merge. The first three tiers are disjoint. */
public enum CompactionTier {
  /** Files below 1/64 of the target size. */
  SMALL,
  /** The remaining files below half of the target size. */
  MEDIUM,
  /** All other files. */
  LARGE,
  /** Files of any size, for a table that is no longer being written. */
  FINAL
}
