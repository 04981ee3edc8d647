package dev.weir.storage.azure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpMethod;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.common.StorageSharedKeyCredential;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.testing.SharedServer;
import dev.weir.contracts.testing.TestingNpmProject;
import dev.weir.storage.CredentialSource;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StoreCredentials;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Azurite, Microsoft's emulator of Azure Blob Storage, in memory, on a loopback port and without
 * telemetry.
 */
public final class TestingAzurite {
  public static final String ACCOUNT = "weirtest";
  public static final String ACCOUNT_KEY =
      Base64.getEncoder().encodeToString("test-account-key".getBytes(UTF_8));

  private static final CredentialSource KEY = () -> new StoreCredentials.AccountKey(ACCOUNT_KEY);
  private static final Pattern LISTENING =
      Pattern.compile("listens on http://127\\.0\\.0\\.1:(\\d+)");
  private static final SharedServer<TestingAzurite> SHARED =
      new SharedServer<>(
          directory -> start(directory), server -> server.process.destroyForcibly().waitFor());

  /** Ends the server with its standard input, so that it cannot outlive a killed JVM. */
  private static final String EXIT_WITH_PARENT =
      "data:text/javascript,process.stdin.on('end',()=>process.exit()).resume()";

  private final Process process;
  private final int port;
  private final AtomicInteger containers = new AtomicInteger();

  private TestingAzurite(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  public static TestingAzurite shared() {
    return SHARED.get();
  }

  private static TestingAzurite start(Path directory) throws IOException {
    Path cache =
        Path.of(
            System.getenv()
                .getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
            "weir");
    Path main =
        TestingNpmProject.install("azurite", List.of("package.json", "package-lock.json"), cache)
            .resolve("node_modules/azurite/dist/src/blob/main.js");
    ProcessBuilder builder =
        new ProcessBuilder(
            "node",
            "--import",
            EXIT_WITH_PARENT,
            main.toString(),
            "--disableTelemetry",
            "--inMemoryPersistence",
            "--silent",
            "--skipApiVersionCheck",
            "--blobHost",
            "127.0.0.1",
            "--blobPort",
            "0");
    builder.environment().remove("AZURITE_DB");
    builder.environment().put("AZURITE_ACCOUNTS", ACCOUNT + ":" + ACCOUNT_KEY);
    builder.environment().put("APPLICATION_INSIGHTS_NO_STATSBEAT", "true");
    Process process =
        builder
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    return process
        .inputReader()
        .lines()
        .map(LISTENING::matcher)
        .filter(Matcher::find)
        .findFirst()
        .map(line -> new TestingAzurite(process, Integer.parseInt(line.group(1))))
        .orElseThrow(() -> new IOException("Azurite did not start"));
  }

  public int port() {
    return port;
  }

  /** Creates a container with a new name, and returns a prefix in it. */
  public AzureLocation createContainer(String prefix) throws IOException {
    AzureLocation location =
        AzureLocation.of(
            ACCOUNT,
            "container-" + containers.incrementAndGet(),
            prefix,
            "http://127.0.0.1:" + port + "/" + ACCOUNT);
    try (AzureCalls calls = new AzureCalls(location, KEY)) {
      calls.call("", BlobContainerClient::createIfNotExists);
      return location;
    }
  }

  /** Opens a store with the account key. */
  public ObjectStore open(AzureLocation location) {
    return new AzureObjectStore(location, KEY, false);
  }

  /** Writes a blob as another tool would, under any name and with any headers. */
  public void putBlob(
      AzureLocation location, String name, byte[] content, Map<String, String> headers)
      throws IOException {
    try (AzureCalls calls = new AzureCalls(location, KEY)) {
      calls.call(
          name,
          container -> {
            HttpRequest request =
                new HttpRequest(HttpMethod.PUT, container.getBlobClient(name).getBlobUrl())
                    .setHeaders(new HttpHeaders(headers))
                    .setHeader(HttpHeaderName.fromString("x-ms-blob-type"), "BlockBlob")
                    .setBody(content);
            try (HttpResponse response =
                container.getHttpPipeline().sendSync(request, Context.NONE)) {
              return assertThat(response.getStatusCode()).isEqualTo(201);
            }
          });
    }
  }

  /**
   * Returns a service SAS for the container, with permissions such as {@code rl} or {@code rcwdl}.
   */
  public String sasToken(AzureLocation location, String permissions, Instant expiry)
      throws IOException {
    String version = "2020-12-06";
    String end = expiry.truncatedTo(ChronoUnit.SECONDS).toString();
    String signed =
        String.join(
                "\n",
                permissions,
                "",
                end,
                "/blob/" + ACCOUNT + "/" + location.container(),
                "",
                "",
                "",
                version,
                "c")
            + "\n".repeat(7);
    return "sv=%s&sr=c&sp=%s&se=%s&sig=%s"
        .formatted(
            version,
            permissions,
            end,
            URLEncoder.encode(
                new StorageSharedKeyCredential(ACCOUNT, ACCOUNT_KEY).computeHmac256(signed),
                UTF_8));
  }
}
