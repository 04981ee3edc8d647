package dev.weir.engine.federation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The directory of JDBC drivers that the administrator supplies: JAR files, and one file {@code
 * CLASS.properties} for each driver class that connections may use. Changes apply to the next
 * connection. The drivers see the JDK and each other, but not Weir's libraries. Thread-safe.
 */
final class DriverFolder {
  private final Path folder;

  // Guarded by this.
  private List<Jar> loadedJars = List.of();
  private ClassLoader loader = ClassLoader.getPlatformClassLoader();

  private record Jar(File file, long bytes, long modifiedEpochMillis) {}

  /** Reads drivers from {@code folder}, which does not have to exist. */
  DriverFolder(Path folder) {
    this.folder = folder;
  }

  /**
   * Loads a driver. No class is loaded unless it has a properties file.
   *
   * @param className a name that {@link ConnectionGuard} has accepted
   * @throws WeirException INVALID_CONFIGURATION
   */
  SuppliedDriver load(String className) {
    Path file = folder.resolve(className + ".properties");
    Properties entries = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      entries.load(reader);
    } catch (NoSuchFileException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "the JDBC driver " + className + " is not installed on this node",
          "Put its JAR files and the file "
              + file.getFileName()
              + ", with a line such as url-prefix=jdbc:db2://, into "
              + folder
              + ". On Kubernetes, gateways and compute nodes need them.");
    } catch (IOException | IllegalArgumentException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          file + " cannot be read: " + e.getClass().getSimpleName(),
          "Make it a Java properties file in UTF-8 that the user who runs Weir can read.");
    }
    return SuppliedDriver.of(file, entries, instantiate(className));
  }

  private Driver instantiate(String className) {
    try {
      return Class.forName(className, false, currentLoader())
          .asSubclass(Driver.class)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ReflectiveOperationException
        | ClassCastException
        | LinkageError
        | MalformedURLException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "the JDBC driver " + className + " cannot be loaded: " + e,
          "Put the driver's JAR file and those that it depends on into " + folder + ".",
          e);
    }
  }

  /** A replaced loader is not closed, because open connections may still use it. */
  private synchronized ClassLoader currentLoader() throws MalformedURLException {
    File[] files = folder.toFile().listFiles((parent, name) -> name.endsWith(".jar"));
    List<Jar> jars =
        Stream.of(files == null ? new File[0] : files)
            .sorted()
            .map(file -> new Jar(file, file.length(), file.lastModified()))
            .toList();
    if (!jars.equals(loadedJars)) {
      URL[] urls = new URL[jars.size()];
      for (int i = 0; i < urls.length; i++) {
        urls[i] = jars.get(i).file().toURI().toURL();
      }
      loader = new URLClassLoader("jdbc-drivers", urls, ClassLoader.getPlatformClassLoader());
      loadedJars = jars;
    }
    return loader;
  }
}
