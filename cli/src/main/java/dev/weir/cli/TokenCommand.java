package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.Terminal;
import dev.weir.contracts.json.JsonMappers;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code weir token}. */
@Command(
    name = "token",
    description = {
      "Print the administrator's token, or yours after login, for PyIceberg, JDBC, ADBC and curl.",
      "With --user, create a token for that user. The new token is printed only once."
    },
    footer = {
      "",
      "  ./weir sql \"CREATE USER alice\"",
      "  ./weir token --user alice --expires 12h",
      "",
      "GET /api/v1/tokens lists tokens, DELETE /api/v1/tokens/ID revokes one."
    })
final class TokenCommand implements Callable<Integer> {
  @Mixin ServerOptions target;
  @Spec CommandSpec spec;

  @Option(names = "--user", paramLabel = "NAME", description = "Create a token for this user.")
  @Nullable String user;

  @Option(
      names = "--expires",
      paramLabel = "TIME",
      converter = LifetimeConverter.class,
      description = "Token lifetime: a number followed by s, m, h, d or w (default: 30d).")
  @Nullable Duration expires;

  @Override
  public Integer call() {
    if (user == null) {
      if (expires != null) {
        throw new ParameterException(
            spec.commandLine(),
            "--expires requires --user. The administrator's token does not expire.");
      }
      System.out.println(target.loginToken().orElseGet(target::token));
      return 0;
    }
    ObjectNode body = JsonMappers.EXACT_DECIMALS.createObjectNode().put("user", user);
    if (expires != null) {
      body.put("lifetimeSeconds", expires.toSeconds());
    }
    JsonNode created = target.client().post("/api/v1/tokens", body);
    // Use standard error, so that standard output contains only the token.
    System.err.printf(
        "Created token %s for %s, valid until %s. The token will not be shown again.%n",
        created.path("id").asText(),
        created.path("user").asText(),
        Instant.ofEpochMilli(created.path("expiresEpochMillis").asLong()));
    Terminal.printWarnings(created);
    System.out.println(created.path("token").asText());
    return 0;
  }
}
