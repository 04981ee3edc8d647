package dev.weir.engine.gateway;

import dev.weir.engine.execution.duckdb.RunProfile;

/**
 * What a run took.
 *
 * @param rowsRead rows of the row groups that were read
 * @param bytesRead compressed bytes of the column chunks that were read
 * @param bytesFetched that were not on this machine yet
 * @param cpuMicros of all threads of the SQL engine
 */
public record RunTotals(long rowsRead, long bytesRead, long bytesFetched, long cpuMicros) {

  static RunTotals of(RunProfile profile, long bytesRead, long bytesFetched) {
    return new RunTotals(profile.rowsScanned(), bytesRead, bytesFetched, profile.cpuMicros());
  }
}
