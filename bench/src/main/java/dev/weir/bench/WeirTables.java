package dev.weir.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.weir.BenchApi;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads table metadata from Weir's REST API. */
public final class WeirTables {
  private static final int FILES_MAX = 1000;

  private WeirTables() {}

  /** Lists the data files of a table's current snapshot. */
  public static List<Path> filesOf(BenchApi rest, String table) throws IOException {
    JsonNode response =
        rest.client().get("/api/v1/catalog/default/" + table + "/files?limit=" + FILES_MAX);
    List<Path> files = new ArrayList<>();
    for (JsonNode file : response.isArray() ? response : response.path("files")) {
      String path = file.path("path").asText();
      files.add(path.startsWith("file:") ? Path.of(URI.create(path)) : Path.of(path));
    }
    if (files.isEmpty()) {
      throw new IOException("table " + table + " has no files");
    }
    return files;
  }

  /** Returns whether the table exists in the {@code default} namespace. */
  public static boolean exists(BenchApi rest, String table) throws IOException {
    for (JsonNode namespace : rest.client().get("/api/v1/catalog").path("namespaces")) {
      for (JsonNode found : namespace.path("tables")) {
        if (namespace.path("name").asText().equals("default")
            && found.path("name").asText().equals(table)) {
          return true;
        }
      }
    }
    return false;
  }
}
