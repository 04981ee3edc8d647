package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.option.StoredLogin;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code weir login}. */
@Command(
    name = "login",
    description = {
      "Sign in through the identity provider, in a browser.",
      "Later commands for the same server run as you, unless WEIR_TOKEN is set for a remote server."
    },
    footer = {
      "",
      "  ./weir login",
      "  ./weir token       prints your token, for JDBC, ADBC and PyIceberg",
      "",
      "On a remote machine, forward the callback first: ssh -L 7499:127.0.0.1:7499 HOST"
    })
final class LoginCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Option(
      names = "--callback-port",
      paramLabel = "PORT",
      description =
          "Port of the redirect URI http://127.0.0.1:PORT/callback; 0 for any free port"
              + " (default: ${DEFAULT-VALUE}).")
  int callbackPort = 7499;

  @Option(names = "--no-browser", description = "Only print the address of the sign-in page.")
  boolean noBrowser;

  @Override
  public Integer call() throws InterruptedException {
    JsonNode created;
    try (RestClient server = target.client(() -> "")) {
      try {
        created = signIn(server, true);
      } catch (WeirException e) {
        if (e.code() != ErrorCode.SCOPE_REFUSED) {
          throw e;
        }
        System.err.println(e.getMessage() + " Starting again without them.");
        created = signIn(server, false);
      }
    }
    StoredLogin login =
        new StoredLogin(
            created.path("user").asText(),
            created.path("id").asText(),
            created.path("token").asText(),
            created.path("expiresEpochMillis").asLong());
    login.write(target.loginFile());
    System.out.println("Signed in as " + login.user() + " until " + login.expires() + ".");
    if (target.environmentToken().isPresent()) {
      System.err.println("Warning: WEIR_TOKEN is set and takes precedence. Run: unset WEIR_TOKEN");
    }
    return 0;
  }

  /** Runs the code flow once and returns the new token. */
  private JsonNode signIn(RestClient server, boolean restartable) throws InterruptedException {
    try (LoopbackCallback callback = new LoopbackCallback(callbackPort)) {
      ObjectNode request =
          JsonMappers.LENIENT.createObjectNode().put("redirectUri", callback.uri());
      JsonNode started =
          server.post("/api/v1/oidc/authorizations?restartable=" + restartable, request);
      callback.expect(started.path("state").asText());
      open(started.path("authorizationUrl").asText());
      request
          .put("codeVerifier", started.path("codeVerifier").asText())
          .put("callbackQuery", callback.await());
      return server.post("/api/v1/oidc/tokens", request);
    }
  }

  private void open(String url) {
    System.err.println("Sign in at this address:\n\n  " + url + "\n");
    // The opener would also run files and the handlers of other schemes.
    if (noBrowser || !url.matches("https?://\\S+")) {
      return;
    }
    String opener = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
    try {
      new ProcessBuilder(System.getenv().getOrDefault("BROWSER", opener), url)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      System.err.println("No browser could be started. Open the address yourself.");
    }
  }
}
