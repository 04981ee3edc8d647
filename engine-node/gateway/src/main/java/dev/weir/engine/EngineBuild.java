package dev.weir.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.duckdb.DuckDBDriver;

/**
 * Identifies the engine build, because different builds may return different results for the same
 * query. Stateless.
 */
final class EngineBuild {
  private static final int NAME_BYTES = 8;

  private EngineBuild() {}

  /** Returns an alphanumeric identifier of this build. */
  static String name() {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      Path engineJar = fileOf(EngineBuild.class);
      if (Files.isRegularFile(engineJar)) {
        digest.update(Files.readAllBytes(engineJar));
      }
      digest.update(fileOf(DuckDBDriver.class).getFileName().toString().getBytes(UTF_8));
      return HexFormat.of().formatHex(digest.digest(), 0, NAME_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JDK", e);
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException(
          "cannot determine the code source of the engine's classes", e);
    }
  }

  /**
   * Returns the JAR (whose name includes its version) or directory that a class was loaded from.
   */
  private static Path fileOf(Class<?> type) throws URISyntaxException {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return Path.of(source.getLocation().toURI());
  }
}
