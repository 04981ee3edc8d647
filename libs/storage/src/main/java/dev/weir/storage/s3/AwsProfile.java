package dev.weir.storage.s3;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.minio.credentials.Credentials;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;

/** A profile in the shared {@code config} and {@code credentials} files of AWS. Immutable. */
final class AwsProfile {
  private static final String DEFAULT = "default";
  private static final String ROLE = "role_arn";
  private static final String TOKEN_FILE = "web_identity_token_file";
  private static final String PROCESS = "credential_process";
  private static final String KEY_ID = "aws_access_key_id";
  private static final String SECRET = "aws_secret_access_key";
  private static final List<String> UNSUPPORTED =
      List.of(ROLE, "sso_session", "sso_start_url", "login_session");

  private final String name;
  private final Map<String, String> properties;

  /** The origin of a profile's credentials. */
  sealed interface Source {}

  record Role(String arn, String tokenFile) implements Source {}

  record Command(String line) implements Source {}

  record Key(Credentials credentials) implements Source {}

  private AwsProfile(String name, Map<String, String> properties) {
    this.name = name;
    this.properties = properties;
  }

  /**
   * Reads the selected profile. Empty if it has no credentials, such as a profile with only a
   * region.
   *
   * @throws WeirException INVALID_CONFIGURATION if a file is unreadable, or a named profile is
   *     missing
   */
  static Optional<AwsProfile> find(AwsVariables variables) {
    String name = variables.find("PROFILE").orElse(DEFAULT);
    Map<String, String> properties = new HashMap<>();
    variables
        .findFile("CONFIG_FILE", "config")
        .filter(Files::exists)
        .ifPresent(file -> properties.putAll(read(file, ProfileFile.Type.CONFIGURATION, name)));
    variables
        .findFile("SHARED_CREDENTIALS_FILE", "credentials")
        .filter(Files::exists)
        .ifPresent(file -> properties.putAll(read(file, ProfileFile.Type.CREDENTIALS, name)));
    properties.values().removeIf(String::isEmpty);
    if (properties.isEmpty() && !name.equals(DEFAULT)) {
      throw variables.invalid(
          "PROFILE",
          "is '" + name + "', which neither the config nor the credentials file defines");
    }
    boolean hasCredentials =
        Stream.concat(Stream.of(PROCESS, KEY_ID), UNSUPPORTED.stream())
            .anyMatch(properties::containsKey);
    return hasCredentials ? Optional.of(new AwsProfile(name, properties)) : Optional.empty();
  }

  /**
   * Returns the source with the highest precedence.
   *
   * @throws WeirException INVALID_CONFIGURATION if it is incomplete or unsupported
   */
  Source source() {
    if (properties.containsKey(TOKEN_FILE)) {
      return new Role(require(ROLE), require(TOKEN_FILE));
    }
    for (String property : UNSUPPORTED) {
      if (properties.containsKey(property)) {
        throw new WeirException(
            ErrorCode.INVALID_CONFIGURATION,
            this + " uses " + property + ", which only the AWS CLI and SDKs resolve",
            "Select another profile with this line: credential_process = aws configure "
                + "export-credentials --format process --profile "
                + name);
      }
    }
    return properties.containsKey(PROCESS)
        ? new Command(require(PROCESS))
        : new Key(
            new Credentials(
                require(KEY_ID), require(SECRET), properties.get("aws_session_token"), null));
  }

  private String require(String property) {
    return S3Credentials.require(properties.get(property), property + " of " + this);
  }

  private static Map<String, String> read(Path file, ProfileFile.Type type, String name) {
    try {
      return ProfileFile.builder()
          .type(type)
          .content(file)
          .build()
          .profile(name)
          .map(Profile::properties)
          .orElse(Map.of());
    } catch (IllegalArgumentException | UncheckedIOException failure) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "the AWS profile file " + file + " cannot be read: " + failure.getMessage(),
          "Check its syntax, and that Weir's user may read it.");
    }
  }

  @Override
  public String toString() {
    return "the AWS profile " + name;
  }
}
