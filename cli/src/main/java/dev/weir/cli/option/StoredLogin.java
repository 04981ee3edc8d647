package dev.weir.cli.option;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.datadir.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * The token that {@code weir login} obtained for one server. It is stored in a file that only its
 * owner can read.
 *
 * @param id identifies the token for revocation
 */
public record StoredLogin(String user, String id, String token, long expiresEpochMillis) {

  /**
   * Returns the file for a server, in {@code $XDG_CONFIG_HOME/weir/logins}.
   *
   * @param server the server's URL or data directory
   */
  static Path fileOf(String server) {
    String configured = System.getenv("XDG_CONFIG_HOME");
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    Path config =
        configured == null || configured.isBlank() ? Path.of(home, ".config") : Path.of(configured);
    return config.resolve(
        "weir/logins/" + UUID.nameUUIDFromBytes(server.getBytes(StandardCharsets.UTF_8)) + ".json");
  }

  public static Optional<StoredLogin> read(Path file) {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      StoredLogin login = JsonMappers.LENIENT.readValue(file.toFile(), StoredLogin.class);
      if (login == null || login.token() == null) {
        throw new IOException("no token");
      }
      return Optional.of(login);
    } catch (IOException e) {
      // The parser's message may quote the token.
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "The stored sign-in " + file + " cannot be read.",
          "Delete the file, and sign in again with ./weir login");
    }
  }

  public void write(Path file) {
    try {
      Files.createDirectories(
          file.getParent(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      DataDirectory.writeAtomically(
          file, JsonMappers.LENIENT.writeValueAsString(this), "rw-------");
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The sign-in cannot be stored in " + file + ": " + e + ".",
          "Set XDG_CONFIG_HOME to a directory that you may write.",
          e);
    }
  }

  public Instant expires() {
    return Instant.ofEpochMilli(expiresEpochMillis);
  }

  /**
   * Returns the token. An expired sign-in is an error, so that a command never falls back to the
   * administrator's token unnoticed.
   */
  String requireToken() {
    if (Instant.now().isAfter(expires())) {
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "The sign-in of " + user + " expired at " + expires() + ".",
          "Sign in again with ./weir login or forget the sign-in with ./weir logout");
    }
    return token;
  }

  /** Returns a string without the token. */
  @Override
  public String toString() {
    return "StoredLogin[user=" + user + "]";
  }
}
