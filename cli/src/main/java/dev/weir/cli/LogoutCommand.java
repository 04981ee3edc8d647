package dev.weir.cli;

import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.option.StoredLogin;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code weir logout}. */
@Command(name = "logout", description = "Revoke and delete the token that login stored.")
final class LogoutCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Override
  public Integer call() throws IOException {
    Path file = target.loginFile();
    StoredLogin login = StoredLogin.read(file).orElse(null);
    if (login == null) {
      System.out.println("You are not signed in to this server.");
      return 0;
    }
    Files.delete(file);
    if (Instant.now().isBefore(login.expires())) {
      revoke(login);
    }
    System.out.println("Signed out " + login.user() + ".");
    return 0;
  }

  private void revoke(StoredLogin login) {
    try (RestClient server = target.client(login::token)) {
      server.delete("/api/v1/tokens/" + RestClient.encode(login.id()));
    } catch (WeirException e) {
      if (e.code() != ErrorCode.UNAUTHENTICATED) {
        throw new WeirException(
            e.code(),
            "The token was deleted from this machine, but not revoked: " + e.getMessage(),
            "It expires at %s. To revoke it earlier: DELETE /api/v1/tokens/%s"
                .formatted(login.expires(), login.id()),
            e);
      }
    }
  }
}
