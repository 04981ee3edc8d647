package dev.weir.storage.s3;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.storage.StoreRejectedException;
import io.minio.credentials.Credentials;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * Runs the {@code credential_process} of an AWS profile. The SDK's provider is not used, because it
 * has no timeout, and every request to the store waits for the one running renewal.
 */
final class CredentialProcess {
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private CredentialProcess() {}

  /**
   * Runs the command in a shell. Errors quote neither the command nor its output, because both may
   * contain secrets.
   *
   * @param profile a noun phrase for the profile
   */
  static Credentials run(String command, String profile, Duration timeout)
      throws IOException, InterruptedException {
    String source = "the credential_process of " + profile;
    Process process =
        new ProcessBuilder("/bin/sh", "-c", command)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (InputStream output = process.getInputStream()) {
      process.getOutputStream().close();
      // A document fits into the pipe's buffer, so the process ends before its output is read.
      if (!process.waitFor(timeout)) {
        throw failed(source + " did not finish within " + timeout.toSeconds() + " s");
      }
      if (process.exitValue() != 0) {
        throw failed(source + " exited with status " + process.exitValue());
      }
      // A daemon that the command started can keep the pipe open.
      byte[] document = output.readNBytes(output.available());
      return CredentialDocument.parse(JsonMappers.LENIENT.readTree(document), source);
    } catch (JsonProcessingException mayQuoteSecret) {
      throw failed(source + " printed no JSON");
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static StoreRejectedException failed(String message) {
    return new StoreRejectedException(
        message, "Run the command yourself to see its error; you may need to sign in again.", null);
  }
}
