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
 * Secrets that resources name: a folder for each, with a file for each key. An operator that hands
 * over several at once mounts them as one folder with files called {@code SECRET_KEY}, for which no
 * pod has to start again; the name of a secret has no underscore in Kubernetes. Thread-safe.
 */
public final class SecretFolder {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]*");

  private final Path folder;

  /** Looks into {@code folder}, which need not be there. */
  public SecretFolder(Path folder) {
    this.folder = folder;
  }

  /** The value without white space around it; empty when there is none. */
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
          "Give Weir's user the right to read " + file + ".",
          e);
    }
  }

  /** The values of all keys of a secret that begin with {@code start}. */
  public List<String> list(String name, String start) {
    List<String> values = new ArrayList<>();
    for (String file : files(folder.resolve(name), start)) {
      find(name, file).ifPresent(values::add);
    }
    for (String file : files(folder, name + "_" + start)) {
      find(name, file.substring(name.length() + 1)).ifPresent(values::add);
    }
    return values;
  }

  private static List<String> files(Path in, String start) {
    String[] names = in.toFile().list((parent, file) -> file.startsWith(start));
    return names == null ? List.of() : List.of(names);
  }

  /** The file of a value that is there, for what reads files only. */
  public Optional<Path> path(String name, String key) {
    return find(name, key).map(value -> file(name, key));
  }

  private Path file(String name, String key) {
    Path own = folder.resolve(name).resolve(key);
    Path shared = folder.resolve(name + "_" + key);
    return Files.exists(shared) && !Files.exists(own) ? shared : own;
  }

  /**
   * The value.
   *
   * @throws WeirException INVALID_CONFIGURATION when there is none
   */
  public String require(String name, String key) {
    return find(name, key)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.INVALID_CONFIGURATION,
                    "There is no key \"" + key + "\" of a secret \"" + name + "\".",
                    "Write the value into the file " + folder.resolve(name).resolve(key) + "."));
  }
}
