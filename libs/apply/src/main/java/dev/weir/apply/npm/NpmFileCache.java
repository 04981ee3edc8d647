package dev.weir.apply.npm;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.crds.table.LoadLocation.NpmFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Downloads example data sets, which are published as files in npm packages, and caches them
 * outside the repository. Prefers the host's npm executable, because it knows the host's proxies
 * and credentials. Without npm, downloads directly from the registry that npm would use.
 * Thread-safe.
 */
public final class NpmFileCache {
  private static final Pattern URI =
      Pattern.compile(
          "npm:(?<package>(@[a-z0-9._-]+/)?[a-z0-9._-]+)@(?<version>[0-9][A-Za-z0-9.+-]*)/(?<path>[A-Za-z0-9._/-]+)");
  private static final int FETCH_SECONDS_MAX = 300;

  private final Path cache;
  private final NpmSettings settings;

  /**
   * @param cache a directory that outlives the data directory; created on demand
   */
  public NpmFileCache(Path cache) {
    this(cache, new NpmSettings(System.getenv()));
  }

  NpmFileCache(Path cache, NpmSettings settings) {
    this.cache = cache;
    this.settings = settings;
  }

  /** Returns the default cache directory, {@code $XDG_CACHE_HOME/weir/npm}. */
  public static Path defaultCache() {
    String xdg = System.getenv("XDG_CACHE_HOME");
    Path base =
        xdg == null || xdg.isBlank()
            ? Path.of(System.getProperty("user.home"), ".cache")
            : Path.of(xdg);
    return base.resolve("weir").resolve("npm");
  }

  /**
   * Returns the local copy of {@code npm:PACKAGE@VERSION/PATH}, downloading it if necessary.
   *
   * @throws WeirException BAD_REQUEST if the source is malformed; BAD_INPUT_FILE if the package has
   *     no such file; UNAVAILABLE if the registry is unreachable
   */
  public synchronized Path fetch(String source) {
    Matcher parts = URI.matcher(source);
    if (!parts.matches() || parts.group("path").contains("..")) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The source " + source + " is not of the form npm:PACKAGE@VERSION/PATH.",
          "For example npm:vega-datasets@3.2.1/data/flights-3m.parquet: the version must be"
              + " exact.");
    }
    String folderName = parts.group("package").replace("/", "__") + "@" + parts.group("version");
    Path installed = cache.resolve(folderName);
    Path file = installed.resolve(parts.group("path"));
    if (Files.exists(file)) {
      return file;
    }
    if (!Files.isDirectory(installed)) {
      install(
          new NpmFile(parts.group("package"), parts.group("version"), parts.group("path")),
          installed);
    }
    if (!Files.exists(file)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "The package " + folderName + " has no file " + parts.group("path") + ".",
          "Check the package's files in " + installed + ".");
    }
    return file;
  }

  private void install(NpmFile npmFile, Path target) {
    String packageAndVersion = npmFile.packageName() + "@" + npmFile.version();
    try {
      Files.createDirectories(cache);
      Path work = Files.createTempDirectory(cache, ".fetch");
      try {
        if (settings.hasNpm()) {
          run(work, List.of("npm", "pack", "--silent", packageAndVersion));
        } else {
          new NpmRegistry(settings.registry(npmFile.packageName()), work).fetchArchive(npmFile);
        }
        Path archive;
        try (Stream<Path> files = Files.list(work)) {
          archive = files.filter(f -> f.toString().endsWith(".tgz")).findFirst().orElseThrow();
        }
        run(work, List.of("tar", "-xzf", archive.getFileName().toString()));
        Files.move(work.resolve("package"), target, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        FileTrees.delete(work);
      }
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "Cannot fetch the npm package " + packageAndVersion + ": " + e.getMessage(),
          "Check that tar is on the PATH and, if npm is installed, that it can reach "
              + "its registry: npm pack "
              + packageAndVersion
              + ".",
          e);
    }
  }

  private static void run(Path folder, List<String> command) throws IOException {
    Path log = Files.createTempFile(folder, "out", ".log");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      if (!process.waitFor(FETCH_SECONDS_MAX, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IOException(command.getFirst() + " timed out after " + FETCH_SECONDS_MAX + " s");
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    if (process.exitValue() != 0) {
      throw new IOException(command.getFirst() + " failed: " + Files.readString(log).strip());
    }
  }
}
