package dev.weir.apply.npm;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.table.LoadLocation.NpmFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches files from packages in an npm registry through its HTTP API. A version's metadata
 * document provides the tarball's URL and hash. Thread-safe.
 */
public final class NpmRegistry {
  /** Maximum size of a tarball, and of a file extracted from it. */
  private static final long BYTES_MAX = 4L << 30;

  private static final int DOCUMENT_BYTES_MAX = 16 << 20;
  private static final int BUFFER = 1 << 16;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(10);
  private static final Pattern PUBLIC_REGISTRY =
      Pattern.compile("^https?://registry\\.npmjs\\.org/");
  private static final String HASH = "sha512-";
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final URI registry;
  private final Path folder;
  private final long bytesMax;

  /**
   * Creates a client.
   *
   * @param registry the base URL, such as {@code https://registry.example.com/npm/}
   * @param folder directory for temporary files
   */
  public NpmRegistry(URI registry, Path folder) {
    this(registry, folder, BYTES_MAX);
  }

  /** Creates a client with a custom size limit for tarballs and extracted files. */
  NpmRegistry(URI registry, Path folder, long bytesMax) {
    this.bytesMax = bytesMax;
    String text = registry.toString();
    this.registry = text.endsWith("/") ? registry : URI.create(text + "/");
    this.folder = folder;
  }

  /**
   * Downloads a file of a package to a temporary file, which the caller must delete.
   *
   * @throws WeirException BAD_INPUT_FILE if the file does not exist or the tarball fails its
   *     integrity check; UNAVAILABLE if the registry does not respond
   */
  public Path fetch(NpmFile npmFile) {
    Path archive = fetchArchive(npmFile);
    try {
      return extract(archive, npmFile);
    } catch (IOException e) {
      throw unavailable(npmFile, e);
    } finally {
      delete(archive);
    }
  }

  /**
   * Downloads the package's tarball to a temporary file, which the caller must delete. Fails like
   * {@link #fetch}, but does not check that the tarball contains the file.
   */
  public Path fetchArchive(NpmFile npmFile) {
    Path archive = null;
    boolean complete = false;
    try (HttpClient client =
        HttpClient.newBuilder()
            .connectTimeout(CONNECT_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build()) {
      JsonNode distribution = fetchMetadata(client, npmFile).path("dist");
      archive = Files.createTempFile(folder, "npm", ".tgz");
      byte[] hash =
          download(
              client,
              registry.resolve(relativizeTarballUrl(distribution.path("tarball"))),
              archive);
      String integrity = distribution.path("integrity").asText();
      if (!Arrays.asList(integrity.split(" ", -1))
          .contains(HASH + Base64.getEncoder().encodeToString(hash))) {
        throw badInput(
            npmFile,
            "does not match its integrity hash in the registry, or has no " + HASH + " hash",
            "Contact the administrator of the registry.");
      }
      complete = true;
      return archive;
    } catch (IOException e) {
      throw unavailable(npmFile, e);
    } finally {
      if (!complete) {
        delete(archive);
      }
    }
  }

  /**
   * Strips the public npm registry's address from a tarball URL, so that the tarball is fetched
   * from the configured registry, as npm does. Mirrors often return the public URL unchanged.
   */
  private static String relativizeTarballUrl(JsonNode tarball) {
    return PUBLIC_REGISTRY.matcher(tarball.asText()).replaceFirst("");
  }

  private WeirException unavailable(NpmFile npmFile, IOException cause) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Cannot fetch " + nameOf(npmFile) + " from " + registry + ": " + cause.getMessage(),
        "Check that the registry is reachable from Weir. The download will be retried.",
        cause);
  }

  private JsonNode fetchMetadata(HttpClient client, NpmFile npmFile) throws IOException {
    URI address =
        registry.resolve(
            URLEncoder.encode(npmFile.packageName(), StandardCharsets.UTF_8).replace("%40", "@")
                + "/"
                + URLEncoder.encode(npmFile.version(), StandardCharsets.UTF_8));
    HttpResponse<InputStream> response = get(client, address);
    try (InputStream body = response.body()) {
      if (response.statusCode() == HTTP_NOT_FOUND) {
        throw badInput(npmFile, "is not in the registry", "Check spec.load of the Table.");
      }
      byte[] text = body.readNBytes(DOCUMENT_BYTES_MAX);
      return JSON.readTree(text);
    }
  }

  /** Downloads the tarball to {@code target} and returns its SHA-512 hash. */
  private byte[] download(HttpClient client, URI address, Path target) throws IOException {
    HttpResponse<InputStream> response = get(client, address);
    try (DigestInputStream body = new DigestInputStream(response.body(), sha512())) {
      if (response.statusCode() == HTTP_NOT_FOUND) {
        throw new IOException(address + " was not found");
      }
      copyBounded(body, target, bytesMax);
      return body.getMessageDigest().digest();
    }
  }

  /** Sends a GET request and returns the response if its status is 200 or 404. */
  private static HttpResponse<InputStream> get(HttpClient client, URI address) throws IOException {
    try {
      HttpResponse<InputStream> response =
          client.send(
              HttpRequest.newBuilder(address).timeout(RESPONSE_TIMEOUT).build(),
              HttpResponse.BodyHandlers.ofInputStream());
      if (response.statusCode() != HTTP_OK && response.statusCode() != HTTP_NOT_FOUND) {
        response.body().close();
        throw new IOException(address + " returned HTTP " + response.statusCode());
      }
      return response;
    } catch (IllegalArgumentException e) {
      throw new IOException(address + " is not a valid HTTP URL", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private Path extract(Path archive, NpmFile npmFile) throws IOException {
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        // Ignore the tarball's top-level directory, which can have any name.
        String name = entry.getName();
        if (entry.isFile() && name.substring(name.indexOf('/') + 1).equals(npmFile.path())) {
          String last = npmFile.path().substring(npmFile.path().lastIndexOf('/') + 1);
          return extract(tar, Files.createTempFile(folder, "npm", last));
        }
      }
    }
    throw badInput(npmFile, "has no file " + npmFile.path(), "Check spec.load of the Table.");
  }

  /** Copies the content to {@code file}, and deletes the file if the copy fails. */
  private Path extract(InputStream content, Path file) throws IOException {
    boolean complete = false;
    try {
      copyBounded(content, file, bytesMax);
      complete = true;
      return file;
    } finally {
      if (!complete) {
        delete(file);
      }
    }
  }

  /** Copies a stream to a file, and fails if it exceeds {@code max} bytes. */
  private static void copyBounded(InputStream from, Path file, long max) throws IOException {
    byte[] buffer = new byte[BUFFER];
    long total = 0;
    try (OutputStream to = Files.newOutputStream(file)) {
      for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
        total += read;
        if (total > max) {
          throw new IOException("the file is larger than " + max + " bytes");
        }
        to.write(buffer, 0, read);
      }
    }
  }

  private static void delete(@Nullable Path file) {
    if (file != null) {
      UncheckedIo.run(() -> Files.deleteIfExists(file));
    }
  }

  private static MessageDigest sha512() {
    try {
      return MessageDigest.getInstance("SHA-512");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // Every JDK supports SHA-512.
    }
  }

  private static String nameOf(NpmFile npmFile) {
    return "npm package " + npmFile.packageName() + "@" + npmFile.version();
  }

  private static WeirException badInput(NpmFile npmFile, String problem, String hint) {
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE, "The " + nameOf(npmFile) + " " + problem + ".", hint);
  }
}
