package dev.weir.bench.view;

import dev.weir.bench.BenchRun;
import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.Map;

/**
 * A copy of a loaded server's data directory. Each measurement starts from it, and so inherits no
 * cache, commit or compiled code from an earlier one.
 *
 * @param data the directory that was copied; table locations are absolute, so servers must run
 *     there
 */
record SavedWeir(BenchRun run, Path saved, Path data) {
  /** Creates the tables and dashboards. */
  interface Loader {
    void load(WeirInstance weir) throws IOException, SQLException;
  }

  /** Loads a new server, unless this run has already saved one with that name. */
  static SavedWeir load(BenchRun run, String name, Loader loader) throws IOException {
    DirectoryCache cache = run.temporaryCache();
    Path data = cache.root().resolve(name);
    Path saved =
        cache.directory(
            "saved",
            name,
            folder -> {
              run.report().progress("loading " + name + " into Weir");
              try (WeirInstance weir = run.newInstance(data)) {
                loader.load(weir.start(WeirSettings.PARQUET_ONLY));
              }
              Files.move(data, folder, StandardCopyOption.REPLACE_EXISTING);
            });
    return new SavedWeir(run, saved, data);
  }

  /** Starts a server, which the caller must close before it starts the next. */
  WeirInstance start(Map<String, String> settings) throws IOException {
    return run.newInstance(DirectoryCache.copy(saved, data)).start(settings);
  }
}
