package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.build.BuildCache;
import dev.weir.build.HostCommand;
import dev.weir.build.InputHash;
import dev.weir.e2e.cluster.build.PythonEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Installs third-party PostgreSQL clients and runs them against a Weir process. */
final class PostgresClients {
  /** node-postgres with all of its dependencies. */
  private static final List<String> NODE_PACKAGES =
      List.of(
          "pg-cloudflare@1.4.1",
          "pg-connection-string@2.14.1",
          "pg-int8@1.0.1",
          "pg-pool@3.14.0",
          "pg-protocol@1.16.1",
          "pg-types@2.2.0",
          "pg@8.23.1",
          "pgpass@1.0.5",
          "postgres-array@2.0.0",
          "postgres-bytea@1.0.1",
          "postgres-date@1.0.7",
          "postgres-interval@1.2.0",
          "split2@4.2.0",
          "xtend@4.0.2");

  private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```", Pattern.DOTALL);

  private final RunningWeir weir;
  private final Path folder;

  PostgresClients(RunningWeir weir, Path folder) {
    this.weir = weir;
    this.folder = folder;
  }

  static void requirePsql() {
    assumeTrue(
        HostCommand.exists("psql"),
        "NOT TESTED: psql is not on the PATH (Debian: apt-get install postgresql-client)");
  }

  /** Returns the last code block under a heading of the clients page, with this process's port. */
  String recipe(String heading) throws IOException {
    String page = Files.readString(RunningWeir.repositoryRoot().resolve("docs/using/clients.md"));
    int start = page.indexOf("### " + heading + "\n");
    String section = page.substring(start, page.indexOf("\n##", start));
    return BLOCK
        .matcher(section)
        .results()
        .toList()
        .getLast()
        .group(2)
        .replace("7432", String.valueOf(weir.postgresPort()));
  }

  /** Runs commands in {@code psql} with a token, and stops at the first error. */
  RunningWeir.Outcome psql(String token, String... commands) {
    return psqlAt("postgresql://token@127.0.0.1:" + weir.postgresPort() + "/weir", token, commands);
  }

  /** Like {@link #psql}, on any server. */
  RunningWeir.Outcome psqlAt(String url, String password, String... commands) {
    List<String> command = new ArrayList<>(List.of("env", "PGPASSWORD=" + password, "psql", "-X"));
    command.addAll(List.of("-v", "ON_ERROR_STOP=1", "-P", "format=unaligned", "-d"));
    command.add(url);
    for (String each : commands) {
      command.addAll(List.of("-c", each));
    }
    return weir.execute(command);
  }

  String bash(String script) {
    return succeed(List.of("bash", "-ec", script));
  }

  /** Runs a script in the environment that a requirements file among the resources defines. */
  String python(String requirements, String code, String... arguments) throws IOException {
    return python(PythonEnvironment.python(resource(requirements)), code, arguments);
  }

  String python(Path python, String code, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("env", "PGPORT=" + weir.postgresPort(), python.toString()));
    command.add(Files.writeString(Files.createTempFile(folder, "client", ".py"), code).toString());
    command.addAll(List.of(arguments));
    return succeed(command);
  }

  String node(String code) throws IOException {
    Path installed =
        BuildCache.ofUser()
            .require(
                "node-postgres",
                new InputHash().addAll(NODE_PACKAGES),
                target ->
                    HostCommand.of("npm", "install", "--ignore-scripts", "--no-audit", "--no-fund")
                        .and("--prefix", target.toString())
                        .and(NODE_PACKAGES.toArray(String[]::new))
                        .run("install node-postgres"));
    Path project = Files.createTempDirectory(folder, "node");
    Files.createSymbolicLink(project.resolve("node_modules"), installed.resolve("node_modules"));
    return succeed(
        List.of("node", Files.writeString(project.resolve("client.mjs"), code).toString()));
  }

  /** Runs the lines as a class in a separate JVM that has only the driver on its class path. */
  String java(String lines) throws Exception {
    String source = "import java.sql.*;\nvoid main() throws Exception {\n" + lines + "}\n";
    Class<?> driver = Class.forName("org.postgresql.Driver");
    return succeed(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            Path.of(driver.getProtectionDomain().getCodeSource().getLocation().toURI()).toString(),
            Files.writeString(folder.resolve("Client.java"), source).toString()));
  }

  static String succeed(RunningWeir.Outcome outcome) {
    assertThat(outcome.exitCode()).as("%s%n%s", outcome.out(), outcome.err()).isZero();
    return outcome.out();
  }

  private String succeed(List<String> command) {
    return succeed(weir.execute(command));
  }

  static String resource(String name) throws IOException {
    try (InputStream in = PostgresClients.class.getResourceAsStream("/clients/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
