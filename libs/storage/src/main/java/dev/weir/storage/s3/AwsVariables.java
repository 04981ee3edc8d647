package dev.weir.storage.s3;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import okhttp3.HttpUrl;

/**
 * The standard environment variables of the AWS SDKs. A blank variable counts as unset.
 *
 * @param prefix {@code AWS}, or another prefix that replaces it in every name
 */
record AwsVariables(String prefix, Map<String, String> environment) {
  /** Returns the full name of a variable such as {@code PROFILE}. */
  String name(String suffix) {
    return prefix + "_" + suffix;
  }

  Optional<String> find(String suffix) {
    return findByName(name(suffix));
  }

  /**
   * @throws WeirException INVALID_CONFIGURATION if the variable is unset
   */
  String require(String suffix) {
    return S3Credentials.require(environment.get(name(suffix)), name(suffix));
  }

  /** Returns the file that a variable names or, for the prefix AWS, the file in {@code ~/.aws}. */
  Optional<Path> findFile(String suffix, String defaultName) {
    return find(suffix)
        .map(Path::of)
        .or(
            () ->
                findByName("HOME")
                    .filter(_ -> prefix.equals("AWS"))
                    .map(home -> Path.of(home, ".aws", defaultName)));
  }

  /**
   * Parses a URL that a variable determines.
   *
   * @throws WeirException INVALID_CONFIGURATION
   */
  HttpUrl parseUrl(String suffix, String text) {
    if (HttpUrl.parse(text) instanceof HttpUrl url) {
      return url;
    }
    throw invalid(suffix, "is not an http or https URL");
  }

  /** Returns the error for a variable with an unusable value, which it does not quote. */
  WeirException invalid(String suffix, String problem) {
    return new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        name(suffix) + " " + problem,
        "Correct or unset the variable.");
  }

  private Optional<String> findByName(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
  }

  @Override
  public String toString() {
    return prefix + "_*";
  }
}
