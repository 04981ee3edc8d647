package dev.weir.apply.npm;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the host's npm configuration without running npm. Uses npm's order of precedence:
 * environment variables, the user's {@code .npmrc}, then the system's; see "config" and "npmrc" in
 * the npm documentation.
 *
 * @param environment the process environment
 */
record NpmSettings(Map<String, String> environment) {
  private static final URI PUBLIC_REGISTRY = URI.create("https://registry.npmjs.org/");
  private static final List<Path> SYSTEM_FILES =
      List.of(Path.of("/usr/local/etc/npmrc"), Path.of("/etc/npmrc"));

  /** Returns whether npm and Node.js are on the PATH. */
  boolean hasNpm() {
    return Stream.of("npm", "node")
        .allMatch(
            executable ->
                Arrays.stream(environment.getOrDefault("PATH", "").split(":", -1))
                    .anyMatch(folder -> Files.isExecutable(Path.of(folder, executable))));
  }

  /** Returns the registry for a package, preferring the registry configured for its scope. */
  URI registry(String packageName) {
    Stream<String> keys =
        packageName.startsWith("@")
            ? Stream.of(packageName.split("/", 2)[0] + ":registry", "registry")
            : Stream.of("registry");
    return keys.map(this::find)
        .flatMap(Optional::stream)
        .findFirst()
        .map(NpmSettings::address)
        .orElse(PUBLIC_REGISTRY);
  }

  private static URI address(String configured) {
    try {
      return new URI(configured);
    } catch (URISyntaxException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The npm registry setting " + configured + " is not a valid URL.",
          "Set a literal URL in ~/.npmrc: registry=https://registry.example.com/",
          e);
    }
  }

  private Optional<String> find(String key) {
    return variable("npm_config_" + key)
        .or(() -> files().flatMap(file -> find(key, file)).findFirst());
  }

  private Stream<Path> files() {
    Path user =
        variable("npm_config_userconfig")
            .map(Path::of)
            .orElseGet(
                () ->
                    Path.of(
                        environment.getOrDefault("HOME", System.getProperty("user.home")),
                        ".npmrc"));
    return Stream.concat(Stream.of(user), SYSTEM_FILES.stream());
  }

  /** Looks up an npm environment variable, ignoring case as npm does. */
  private Optional<String> variable(String name) {
    return environment.entrySet().stream()
        .filter(entry -> entry.getKey().toLowerCase(Locale.ROOT).equals(name))
        .map(Map.Entry::getValue)
        .filter(value -> !value.isBlank())
        .findFirst();
  }

  private static Stream<String> find(String key, Path file) {
    try {
      return Files.isReadable(file)
          ? Files.readAllLines(file).stream()
              .map(line -> line.split("=", 2))
              .filter(parts -> parts.length == 2 && parts[0].strip().equals(key))
              .map(parts -> parts[1].strip().replaceAll("^\"(.*)\"$", "$1"))
          : Stream.empty();
    } catch (IOException unreadable) {
      return Stream.empty();
    }
  }
}
