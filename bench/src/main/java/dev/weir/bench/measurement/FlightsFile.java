package dev.weir.bench.measurement;

import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.weir.WeirBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Locates the source file that Weir downloaded when it applied the flights example. */
public final class FlightsFile {
  private static final Pattern SOURCE = Pattern.compile("source: npm:(\\S+?@[^/\\s]+)/(\\S+)");

  private FlightsFile() {}

  /** Returns the Parquet file. */
  public static Path find(DirectoryCache cache) throws IOException {
    String table = Files.readString(WeirBuild.current().flightsExample().resolve("table.yaml"));
    Matcher source = SOURCE.matcher(table);
    if (!source.find()) {
      throw new IOException("examples/flights/table.yaml has no npm source");
    }
    Path file = cache.root().resolve("npm").resolve(source.group(1)).resolve(source.group(2));
    if (!Files.exists(file)) {
      throw new IOException("the flights example's source file is not cached at " + file);
    }
    return file;
  }
}
