package dev.weir.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The layer with a Java runtime in {@code /opt/java}, linked from the running JDK with the modules
 * that Weir uses.
 */
public final class RuntimeLayer {
  /** The path of the runtime in the layer. */
  public static final String HOME = "opt/java";

  // The JDK modules to include. They are needed by Quarkus, JDBC, gRPC and Flight, chart rendering
  // (AWT, locale data), Lucene (vector API), the operator's webhook server, and debugging (jcmd).
  private static final List<String> MODULES =
      List.of(
          "java.se",
          "jdk.charsets",
          "jdk.httpserver",
          "jdk.incubator.vector",
          "jdk.jcmd",
          "jdk.jfr",
          "jdk.localedata",
          "jdk.management",
          "jdk.management.agent",
          "jdk.naming.dns",
          "jdk.net",
          "jdk.nio.mapmode",
          "jdk.security.auth",
          "jdk.unsupported",
          "jdk.zipfs");

  // The jlink options. The runtime is left uncompressed, because compressing the whole layer for
  // transfer is more effective. The class data sharing (CDS) archive halves the run time of short
  // commands.
  private static final List<String> LINK =
      List.of(
          "--strip-debug",
          "--no-header-files",
          "--no-man-pages",
          "--compress",
          "zip-0",
          "--generate-cds-archive");

  /**
   * The class data sharing archive for heaps too large for compressed pointers. No Weir component
   * has such a heap, so the file is left out.
   */
  private static final String UNUSED = "lib/server/classes_nocoops.jsa";

  private RuntimeLayer() {}

  /** Returns the cached layer, linking the runtime first if necessary. */
  public static Layer require(BuildCache cache) {
    InputHash hash =
        new InputHash()
            .add(System.getProperty("java.vm.version"))
            .addAll(MODULES)
            .addAll(LINK)
            .add(UNUSED);
    return Layer.require(cache, "java", hash, RuntimeLayer::write);
  }

  private static void write(LayerWriter layer) throws IOException {
    Path work = Files.createTempDirectory("weir-runtime");
    try {
      Path runtime = work.resolve("java");
      HostCommand.of(Path.of(System.getProperty("java.home"), "bin", "jlink").toString())
          .and(LINK.toArray(String[]::new))
          .and("--add-modules", String.join(",", MODULES), "--output", runtime.toString())
          .run("link a Java runtime");
      Files.delete(runtime.resolve(UNUSED));
      layer.tree(runtime, HOME);
    } finally {
      HostCommand.of("rm", "-rf", work.toString()).run("delete " + work);
    }
  }
}
