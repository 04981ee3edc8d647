package dev.weir.bench.data;

import dev.weir.build.VirtualEnvironments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Generates the TPC-H tables as Parquet files, using the PyPI package {@code tpchgen-cli} in a
 * virtual environment.
 */
public final class TpchData {
  private static final String GENERATOR = "tpchgen-cli==4.0.0";
  private static final int SECONDS_MAX = 900;

  /** Primary key columns by table name. */
  public static final Map<String, List<String>> PRIMARY_KEYS =
      Map.ofEntries(
          Map.entry("region", List.of("r_regionkey")),
          Map.entry("nation", List.of("n_nationkey")),
          Map.entry("supplier", List.of("s_suppkey")),
          Map.entry("customer", List.of("c_custkey")),
          Map.entry("part", List.of("p_partkey")),
          Map.entry("partsupp", List.of("ps_partkey", "ps_suppkey")),
          Map.entry("orders", List.of("o_orderkey")),
          Map.entry("lineitem", List.of("l_orderkey", "l_linenumber")));

  private TpchData() {}

  /**
   * Returns a directory that contains {@code TABLE.parquet} for each table.
   *
   * @param scaleFactor for example {@code 1} or {@code 0.01}
   */
  public static Path directory(DirectoryCache cache, String scaleFactor) throws IOException {
    return cache.directory(
        "tpch-sf" + scaleFactor,
        GENERATOR + " " + scaleFactor,
        folder -> {
          Path generator = VirtualEnvironments.python(GENERATOR).resolveSibling("tpchgen-cli");
          List<String> command = new ArrayList<>();
          command.add(generator.toString());
          command.addAll(List.of("parquet", "-s", scaleFactor, "-o", folder.toString()));
          ExternalCommand.run(folder, SECONDS_MAX, command);
          for (String table : PRIMARY_KEYS.keySet()) {
            if (!Files.exists(folder.resolve(table + ".parquet"))) {
              throw new IOException("tpchgen-cli did not produce " + table + ".parquet");
            }
          }
        });
  }

  /** Returns the files of {@link #directory} by table name. */
  public static Map<String, Path> files(Path directory) {
    Map<String, Path> files = new TreeMap<>();
    PRIMARY_KEYS.keySet().forEach(table -> files.put(table, directory.resolve(table + ".parquet")));
    return files;
  }
}
