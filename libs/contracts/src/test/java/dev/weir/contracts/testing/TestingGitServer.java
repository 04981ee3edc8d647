package dev.weir.contracts.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A repository on loopback, which Git's own smart HTTP protocol serves behind a password. */
public final class TestingGitServer implements AutoCloseable {
  public static final String USERNAME = "deploy";
  public static final String PASSWORD = "token-for-tests";

  private final Path folder;
  private final HttpServer server;

  /** Creates a repository whose work tree is {@code folder}. */
  public TestingGitServer(Path folder) throws IOException {
    this.folder = folder;
    git("init", "--initial-branch=main");
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/content.git/", this::serve);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/content.git";
  }

  /** Commits a file on the main branch. */
  public void commit(String path, String text) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    Files.writeString(folder.resolve(path), text);
    git("add", "--all");
    git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-m", "Change");
  }

  public String git(String... arguments) throws IOException {
    return new String(run(folder, new byte[0], arguments), UTF_8);
  }

  /** Returns a file after {@code git apply} has patched it in a scratch directory. */
  public static String apply(Path scratch, String path, String text, String patch)
      throws IOException {
    Files.createDirectories(scratch.resolve(path).getParent());
    Files.writeString(scratch.resolve(path), text);
    run(scratch, patch.getBytes(UTF_8), "apply", "--whitespace=nowarn");
    return Files.readString(scratch.resolve(path));
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] request = exchange.getRequestBody().readAllBytes();
      String login =
          Base64.getEncoder().encodeToString((USERNAME + ":" + PASSWORD).getBytes(UTF_8));
      if (!("Basic " + login).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
        exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"git\"");
        exchange.sendResponseHeaders(401, -1);
        return;
      }
      ProcessBuilder backend = command(folder, "http-backend");
      Map<String, String> cgi = backend.environment();
      cgi.put("GIT_PROJECT_ROOT", folder.toString());
      cgi.put("GIT_HTTP_EXPORT_ALL", "1");
      cgi.put("REMOTE_USER", USERNAME);
      cgi.put("REQUEST_METHOD", exchange.getRequestMethod());
      cgi.put("PATH_INFO", exchange.getRequestURI().getPath().replace("/content.git", "/.git"));
      cgi.put("QUERY_STRING", Objects.toString(exchange.getRequestURI().getQuery(), ""));
      Map.of(
              "CONTENT_TYPE",
              "Content-Type",
              "HTTP_CONTENT_ENCODING",
              "Content-Encoding",
              "GIT_PROTOCOL",
              "Git-Protocol")
          .forEach(
              (name, header) ->
                  cgi.put(
                      name, Objects.toString(exchange.getRequestHeaders().getFirst(header), "")));
      String[] response =
          new String(run(backend, request), StandardCharsets.ISO_8859_1).split("\r\n\r\n", 2);
      response[0]
          .lines()
          .map(line -> line.split(": ", 2))
          .forEach(header -> exchange.getResponseHeaders().set(header[0], header[1]));
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(response[1].getBytes(StandardCharsets.ISO_8859_1));
    }
  }

  private static ProcessBuilder command(Path directory, String... arguments) {
    ProcessBuilder command =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList());
    command.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    command.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    command.environment().put("GIT_CONFIG_NOSYSTEM", "1");
    command.environment().put("GIT_CEILING_DIRECTORIES", directory.getParent().toString());
    return command.directory(directory.toFile());
  }

  private static byte[] run(Path directory, byte[] input, String... arguments) throws IOException {
    return run(command(directory, arguments), input);
  }

  private static byte[] run(ProcessBuilder command, byte[] input) throws IOException {
    Process process = command.start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input);
    }
    byte[] output = process.getInputStream().readAllBytes();
    String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(command.command() + " failed: " + errors);
    }
    return output;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
