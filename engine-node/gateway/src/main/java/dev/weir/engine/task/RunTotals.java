package dev.weir.engine.task;

import dev.weir.engine.execution.duckdb.RunProfile;
import java.util.List;

/**
 * The resources used by one query execution.
 *
 * @param rowsRead rows in the row groups that were read
 * @param bytesRead compressed bytes of the column chunks that were read
 * @param bytesFetched bytes downloaded because they were not cached locally
 * @param cpuMicros CPU time summed over all DuckDB threads
 */
public record RunTotals(long rowsRead, long bytesRead, long bytesFetched, long cpuMicros) {

  public static RunTotals of(RunProfile profile, long bytesRead, long bytesFetched) {
    return new RunTotals(profile.rowsScanned(), bytesRead, bytesFetched, profile.cpuMicros());
  }

  /** Returns these totals plus those of auxiliary queries. */
  public RunTotals plus(List<RunProfile> profiles) {
    return new RunTotals(
        rowsRead + profiles.stream().mapToLong(RunProfile::rowsScanned).sum(),
        bytesRead + profiles.stream().mapToLong(RunProfile::bytesRead).sum(),
        bytesFetched,
        cpuMicros + profiles.stream().mapToLong(RunProfile::cpuMicros).sum());
  }
}
