package dev.weir.contracts.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the secrets that resources reference from a directory. Thread-safe.
 *
 * <p>Two layouts are supported. In the first, each secret is a subdirectory with one file per key.
 * In the second, all secrets share one directory, and each file is named after the secret and the
 * key, joined by an underscore. The operator mounts the second layout, so that adding a secret
 * restarts no pod. The file names are unambiguous because the name of a Kubernetes Secret cannot
 * contain an underscore.
 */
public final class SecretFolder {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]*");

  private final Path folder;

  /** Reads secrets from {@code folder}, which does not have to exist. */
  public SecretFolder(Path folder) {
    this.folder = folder;
  }

  /** Returns the value with surrounding whitespace removed, or empty if the key does not exist. */
  public Optional<String> find(String name, String key) {
    if (!NAME.matcher(name).matches() || !NAME.matcher(key).matches()) {
      return Optional.empty();
    }
    Path file = file(name, key);
    try {
      return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The secret " + name + " cannot be read: " + e.getClass().getSimpleName() + ".",
          "Give the user that runs Weir permission to read " + file + ".",
          e);
    }
  }

  /** Returns the values of all keys of a secret that begin with {@code prefix}. */
  public List<String> list(String name, String prefix) {
    List<String> values = new ArrayList<>();
    for (String file : files(folder.resolve(name), prefix)) {
      find(name, file).ifPresent(values::add);
    }
    for (String file : files(folder, name + "_" + prefix)) {
      find(name, file.substring(name.length() + 1)).ifPresent(values::add);
    }
    return values;
  }

  private static List<String> files(Path in, String prefix) {
    String[] names = in.toFile().list((parent, file) -> file.startsWith(prefix));
    return names == null ? List.of() : List.of(names);
  }

  /** Returns the path of an existing key's file, for libraries that accept only files. */
  public Optional<Path> path(String name, String key) {
    return find(name, key).map(value -> file(name, key));
  }

  private Path file(String name, String key) {
    Path own = folder.resolve(name).resolve(key);
    Path shared = folder.resolve(name + "_" + key);
    return Files.exists(shared) && !Files.exists(own) ? shared : own;
  }

  /**
   * Returns the value of a key.
   *
   * @throws WeirException INVALID_CONFIGURATION if the secret or the key does not exist
   */
  public String require(String name, String key) {
    return find(name, key)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.INVALID_CONFIGURATION,
                    "Key \"" + key + "\" of secret \"" + name + "\" does not exist.",
                    "Write the value to the file " + folder.resolve(name).resolve(key) + "."));
  }
}
