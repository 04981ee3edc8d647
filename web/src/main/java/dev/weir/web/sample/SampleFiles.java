package dev.weir.web.sample;

import dev.weir.crds.WeirResource;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.model.Model;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The statements and resources that define the sample data. Pure functions. */
final class SampleFiles {
  /** In the order of creation. */
  static final List<String> TABLES = List.of("products", "stores", "sales");

  private SampleFiles() {}

  /** Returns the statement that creates and fills a table. */
  static String createTable(String namespace, String table) {
    return read(table + ".sql").replace("${namespace}", namespace);
  }

  /** Returns the resource of the model, as JSON. */
  static String model(String namespace, String name) {
    return resource(Model.class, "model.yaml", namespace, name, name);
  }

  /** Returns the resource of the dashboard, as JSON. */
  static String dashboard(String namespace, String name, String model) {
    return resource(Dashboard.class, "dashboard.yaml", namespace, name, model);
  }

  private static <R extends WeirResource<?, ?>> String resource(
      Class<R> type, String file, String namespace, String name, String model) {
    String yaml =
        read(file)
            .replace("${namespace}", namespace)
            .replace("${name}", name)
            .replace("${model}", model);
    return ResourceWriter.toTree(ResourceParser.parseOne(type, file, yaml)).toString();
  }

  private static String read(String file) {
    try (InputStream in =
        Objects.requireNonNull(SampleFiles.class.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
