package dev.weir.server.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.server.resources.ResourceFileWatcher.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
  private static final String ROLE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: WarehouseRole
      metadata: {name: readers}
      spec: {warehouseRef: {name: local}}
      """;
  private static final String INVALID = ROLE + "oops: [";

  @TempDir Path data;
  @TempDir Path folder;

  private final List<String> deleted = new CopyOnWriteArrayList<>();

  @Test
  void shouldRetainAResourceThatMovesIntoAnInvalidFile() throws IOException {
    try (StandaloneResources resources = open()) {
      WatchedFiles files = new WatchedFiles(resources);
      files.update(List.of(write("a.yaml", ROLE)));

      files.update(List.of(write("b.yaml", INVALID)));
      files.update(List.of(write("a.yaml", "")));
      files.update(List.of(write("b.yaml", ROLE)));

      assertThat(deleted).isEmpty();
      assertThat(resources.list().getFirst().source()).endsWith("b.yaml");
    }
  }

  @Test
  void shouldPruneOnceNoInvalidFileMentionsTheResource() throws IOException {
    try (StandaloneResources resources = open()) {
      WatchedFiles files = new WatchedFiles(resources);
      files.update(List.of(write("a.yaml", ROLE), write("rows.json", "[1, 2]")));
      files.update(
          List.of(remove("a.yaml"), write("b.yaml", INVALID.replace("readers", "renamed"))));
      assertThat(deleted).isEmpty();

      files.update(List.of(remove("b.yaml")));

      assertThat(deleted).containsExactly("readers");
    }
  }

  @Test
  void shouldRetainAResourceThatAnUnchangedFileAlsoDefines() throws IOException {
    try (StandaloneResources resources = open()) {
      WatchedFiles files = new WatchedFiles(resources);
      files.update(List.of(write("a.yaml", ROLE), write("b.yaml", ROLE)));

      files.update(List.of(remove("b.yaml")));

      assertThat(deleted).isEmpty();
      assertThat(resources.list().getFirst().source()).endsWith("a.yaml");
    }
  }

  @Test
  void shouldDeferAPruneAtStartup() throws IOException {
    write("a.yaml", ROLE);
    restart();

    remove("a.yaml");
    write("b.yaml", INVALID);
    restart();
    assertThat(deleted).isEmpty();

    remove("b.yaml");
    restart();
    assertThat(deleted).containsExactly("readers");
  }

  private void restart() {
    try (StandaloneResources resources = open()) {
      resources.start();
    }
  }

  private StandaloneResources open() {
    return new StandaloneResources(
        new ResourceStore(data), new TestingReconciler(), List.of(folder));
  }

  private Change write(String name, String text) throws IOException {
    return new Change(Files.writeString(folder.resolve(name), text), false);
  }

  private Change remove(String name) throws IOException {
    Files.delete(folder.resolve(name));
    return new Change(folder.resolve(name), true);
  }

  /** Reports no status, so that the background thread writes no file. */
  private final class TestingReconciler implements ResourceReconciler {
    @Override
    public Result reconcile(StoredResource resource, Consumer<JsonNode> interim) {
      throw new UnsupportedOperationException("only deletions are tested");
    }

    @Override
    public String delete(StoredResource resource) {
      deleted.add(resource.key().name());
      return "deleted";
    }
  }
}
