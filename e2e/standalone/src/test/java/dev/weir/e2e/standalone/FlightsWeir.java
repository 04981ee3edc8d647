package dev.weir.e2e.standalone;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides the Weir server that all {@link OnFlights} classes share. It is started with the flights
 * example for the first test that needs it, and stopped after the last. A test must drop the
 * objects that it creates, and restart the server if it stops it.
 */
final class FlightsWeir implements ParameterResolver {
  static final List<String> APPLIED = List.of("-f", "examples/flights");

  /** The shared server, which JUnit closes after the last test. */
  private record Shared(Path folder, RunningWeir weir) implements AutoCloseable {
    static Shared start() {
      try {
        Path folder = Files.createTempDirectory("weir-flights");
        Shared shared = new Shared(folder, new RunningWeir(folder.resolve("data")));
        shared.weir.upWithQuickCompiler(APPLIED.toArray(String[]::new));
        return shared;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      weir.succeed("down");
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == RunningWeir.class;
  }

  @Override
  public RunningWeir resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getRoot()
        .getStore(Namespace.create(FlightsWeir.class))
        .computeIfAbsent(Shared.class, unused -> Shared.start(), Shared.class)
        .weir();
  }
}
