package dev.weir.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code weir diff}. */
@Command(
    name = "diff",
    description =
        "Tell what apply would change, and which charts would show other numbers. Changes nothing.",
    footer = {"", "  ./weir diff -f examples/flights", "  ./weir diff -f dashboard.yaml"})
final class DiffCommand implements Callable<Integer> {
  @Mixin Target target;

  @Option(
      names = {"-f", "--filename"},
      required = true,
      paramLabel = "PATH",
      converter = YamlFiles.Converter.class,
      description = "A YAML or JSON file, or a folder of them. Can be given several times.")
  List<Path> paths;

  @Override
  public Integer call() throws IOException {
    ApiClient client = target.client();
    boolean right = true;
    for (Path path : paths) {
      for (Path file : YamlFiles.under(path)) {
        // In a class of its own: other commands start without what reads resources.
        right &= ApplyPreview.tell(client, file.getFileName().toString(), Files.readString(file));
      }
    }
    return right ? 0 : 1;
  }
}
