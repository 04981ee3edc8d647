package dev.weir.server.resources;

import dev.weir.apply.TokenSecrets;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.user.ServiceUser;
import dev.weir.datadir.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores tokens in standalone mode, where a Secret is a directory with one file per key. A hidden
 * file names the resource that owns the directory.
 *
 * @param root the directory of all Secrets
 */
public record DirectoryTokenSecrets(Path root) implements TokenSecrets {
  private static final String OWNER_FILE = ".service-user";
  private static final String FILE_MODE = "rw-------";

  @Override
  public Map<String, String> load(ServiceUser resource) {
    try {
      Path directory = requireOwn(resource);
      Map<String, String> values = new HashMap<>();
      for (String key : List.of(USERNAME_KEY, TOKEN_KEY)) {
        read(directory.resolve(key)).ifPresent(value -> values.put(key, value));
      }
      return values;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  @Override
  public void store(ServiceUser resource, Map<String, String> values) {
    try {
      Path directory = Files.createDirectories(requireOwn(resource));
      DataDirectory.writeAtomically(directory.resolve(OWNER_FILE), owner(resource), FILE_MODE);
      for (Map.Entry<String, String> value : values.entrySet()) {
        DataDirectory.writeAtomically(
            directory.resolve(value.getKey()), value.getValue(), FILE_MODE);
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  @Override
  public void delete(ServiceUser resource, String secretName) {
    Path directory = root.resolve(secretName);
    try {
      if (read(directory.resolve(OWNER_FILE)).filter(owner(resource)::equals).isPresent()) {
        for (String file : List.of(TOKEN_KEY, USERNAME_KEY, OWNER_FILE)) {
          Files.deleteIfExists(directory.resolve(file));
        }
        if (!contains(directory, "*")) {
          Files.delete(directory);
        }
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** A directory without keys is free, because a crash can leave one behind. */
  private Path requireOwn(ServiceUser resource) throws IOException {
    String name = resource.secretNameOrDefault();
    Path directory = root.resolve(name);
    Optional<String> recorded = read(directory.resolve(OWNER_FILE));
    boolean foreign =
        recorded.isPresent()
            ? !recorded.get().equals(owner(resource))
            : contains(directory, "[!.]*") || contains(root, name + "_*");
    if (foreign) {
      throw TokenSecrets.foreign(resource);
    }
    return directory;
  }

  private static boolean contains(Path directory, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
      return files.iterator().hasNext();
    } catch (NoSuchFileException absent) {
      return false;
    }
  }

  private static Optional<String> read(Path file) throws IOException {
    return Files.exists(file)
        ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
        : Optional.empty();
  }

  private static String owner(ServiceUser resource) {
    return resource.namespaceOrDefault() + "/" + resource.getMetadata().getName();
  }

  private WeirException failure(IOException cause) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "cannot access the Secret: " + cause,
        "let the user that runs Weir write to " + root,
        cause);
  }
}
