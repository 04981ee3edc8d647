package dev.weir.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.storage.folder.FolderObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionStoreTest {
  @Test
  void shouldListMoreConnectionsThanOnePageOfTheStore(@TempDir Path root) throws IOException {
    List<String> names = IntStream.range(0, 1_001).mapToObj("c%04d"::formatted).toList();
    Path directory = Files.createDirectories(root.resolve("connections"));
    for (String name : names) {
      Files.writeString(
          directory.resolve(name + ".json"),
          "{\"type\":\"PostgreSQL\",\"database\":\"crm\",\"host\":\"db.example\"}");
    }

    try (FolderObjectStore store = FolderObjectStore.open(root)) {
      assertThat(new ConnectionStore(store).list()).map(ConnectionSettings::name).isEqualTo(names);
    }
  }
}
