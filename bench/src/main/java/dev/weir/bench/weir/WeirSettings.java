package dev.weir.bench.weir;

import java.util.Map;

/** Environment variables that disable caches, for measurements that must read every row. */
public final class WeirSettings {
  public static final Map<String, String> NO_ROLLUPS = Map.of("WEIR_ROLLUP_BYTES", "0");

  /** Disables the hot tier too. */
  public static final Map<String, String> PARQUET_ONLY =
      Map.of("WEIR_ROLLUP_BYTES", "0", "WEIR_HOT_BYTES", "0");

  private WeirSettings() {}
}
