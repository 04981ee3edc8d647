package dev.weir.bench;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The options that apply to all benchmarks of a run.
 *
 * @param quick whether to use tiny data sets and few rounds; a smoke test whose results are
 *     meaningless
 * @param targetsOnly whether dashboard views leave out ClickHouse and Weir without rollups
 * @param profiles the directory for flight recordings of the server; null to record none
 */
public record BenchOptions(boolean quick, boolean targetsOnly, @Nullable Path profiles) {}
