package dev.weir.cli.resource;

import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.KubectlPlugin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code weir diff}. */
@Command(
    name = "diff",
    description =
        "Show what apply would change, including changes to chart data, without "
            + "applying anything.",
    footer = {
      "",
      "  ./weir diff -f examples/flights",
      "  ./weir diff -f dashboard.yaml --markdown"
    })
public final class DiffCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Option(
      names = {"-f", "--filename"},
      required = true,
      paramLabel = "PATH",
      converter = YamlFiles.Converter.class,
      description = "A YAML or JSON file, or a directory of such files. Can be repeated.")
  List<Path> paths;

  @Option(names = "--markdown", description = "Print Markdown, for a comment on a pull request.")
  boolean markdown;

  @Option(
      names = "--default-namespace",
      paramLabel = "NAME",
      description = "The Kubernetes namespace of resources that specify none.")
  @Nullable String namespace = KubectlPlugin.namespace();

  @Override
  public Integer call() throws IOException {
    // ApplyPreview is a separate class so that other commands start without loading the resource
    // parser.
    ApplyPreview preview = new ApplyPreview(target.client(), new DiffReport(System.out, markdown));
    for (Path path : paths) {
      for (Path file : YamlFiles.under(path)) {
        String name = file.getFileName().toString();
        if (file.equals(path) || !name.matches("kustomization\\.ya?ml")) {
          preview.add(name, YamlFiles.read(file), namespace);
        }
      }
    }
    return preview.print() ? 0 : 1;
  }
}
