package dev.weir.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weir.contracts.hash.Sha256;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.stream.StreamSupport;
import org.duckdb.DuckDBDriver;

/**
 * Identifies the engine build, because different builds may return different results for the same
 * query. Stateless.
 */
final class EngineBuild {
  private static final int NAME_BYTES = 8;

  /** The packaged modules whose code determines a query's result. */
  private static final String ENGINE_JARS = "dev.weir.{engine,sql,types}-*.jar";

  private EngineBuild() {}

  /** Returns an alphanumeric identifier of this build. */
  static String name() {
    return name(fileOf(EngineBuild.class).getParent());
  }

  /** Returns the identifier of the build whose JARs are in {@code libraries}. */
  static String name(Path libraries) {
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(libraries, ENGINE_JARS)) {
      MessageDigest digest = Sha256.newDigest();
      for (Path jar : StreamSupport.stream(jars.spliterator(), false).sorted().toList()) {
        digest.update(Files.readAllBytes(jar));
      }
      digest.update(fileOf(DuckDBDriver.class).getFileName().toString().getBytes(UTF_8));
      return HexFormat.of().formatHex(digest.digest(), 0, NAME_BYTES);
    } catch (IOException e) {
      throw new IllegalStateException("cannot read the engine's JARs in " + libraries, e);
    }
  }

  /**
   * Returns the JAR (whose name includes its version) or directory that a class was loaded from.
   */
  private static Path fileOf(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return Path.of(URI.create(source.getLocation().toString()));
  }
}
