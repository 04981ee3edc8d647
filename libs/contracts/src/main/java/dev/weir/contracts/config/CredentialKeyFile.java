package dev.weir.contracts.config;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * The key that encrypts stored connection credentials: a file in the secrets directory, which no
 * backup includes. Standalone mode creates it on first use. On Kubernetes the directory is a
 * read-only mount, and the operator creates the key. Thread-safe.
 */
public final class CredentialKeyFile {
  /**
   * The file name. It has no underscore, so no reference to a secret can name it; see {@link
   * SecretFolder}.
   */
  public static final String NAME = "credentials.key";

  private static final int KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Path folder;

  /** Uses the key in {@code folder}, which does not have to exist. */
  public CredentialKeyFile(Path folder) {
    this.folder = folder;
  }

  /** Generates the content of a key file. */
  public static String generate() {
    byte[] key = new byte[KEY_BYTES];
    RANDOM.nextBytes(key);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(key);
  }

  /**
   * Returns the key with which to encrypt.
   *
   * @throws WeirException UNAVAILABLE if the key does not exist and cannot be created
   */
  public String loadOrCreate() {
    Path file = folder.resolve(NAME);
    try {
      createIfAbsent(file);
    } catch (IOException e) {
      throw unavailable(file, "does not exist and cannot be created", e);
    }
    return read(file);
  }

  /**
   * Returns the keys with which to decrypt: those of all files whose name starts with {@link
   * #NAME}. After a restore, the source's key can thus be added beside the warehouse's own.
   */
  public List<String> list() {
    String[] names = folder.toFile().list((parent, name) -> name.startsWith(NAME));
    return names == null
        ? List.of()
        : Stream.of(names).sorted().map(name -> read(folder.resolve(name))).toList();
  }

  private static synchronized void createIfAbsent(Path file) throws IOException {
    if (Files.exists(file)) {
      return;
    }
    // Only its owner can read a temporary file, and the move publishes it complete.
    Path written = Files.createTempFile(Files.createDirectories(file.getParent()), ".new", "");
    Files.writeString(written, generate(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    Files.move(written, file);
  }

  private static String read(Path file) {
    try {
      String key = Files.readString(file).strip();
      if (key.isEmpty()) {
        throw new IOException("the file is empty");
      }
      return key;
    } catch (IOException e) {
      throw unavailable(file, "is empty or cannot be read", e);
    }
  }

  private static WeirException unavailable(Path file, String problem, IOException cause) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "the key " + file.getFileName() + " for stored connection credentials " + problem,
        "In standalone mode, let Weir read and write its secrets directory. In a cluster, the key"
            + " reaches the pods within two minutes after the operator has created it.",
        cause);
  }
}
