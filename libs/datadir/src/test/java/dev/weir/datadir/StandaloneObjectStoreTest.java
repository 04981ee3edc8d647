package dev.weir.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandaloneObjectStoreTest {
  private static final Map<String, String> BUCKET =
      Map.of("WEIR_STORAGE_BUCKET", "tables", "WEIR_STORAGE_ENDPOINT", "http://127.0.0.1:1");

  @TempDir Path root;

  @Test
  void shouldStoreTablesInTheDataDirectory() throws Exception {
    try (ObjectStore store =
        StandaloneObjectStore.open(DataDirectory.at(root), ServerSettings.of(Map.of()).bucket())) {
      assertThat(store.locationOf("a")).isEqualTo("file://" + root.resolve("objects/a"));
    }
  }

  @Test
  void shouldRejectAChangeOfTheStorageLocation() throws Exception {
    Files.createDirectories(root.resolve("meta"));

    assertThatThrownBy(
            () ->
                StandaloneObjectStore.open(
                    DataDirectory.at(root), ServerSettings.of(BUCKET).bucket()))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("are in the data directory itself")
        .hasMessageContaining("specifies s3://tables/");

    Files.writeString(root.resolve("bucket"), "s3://tables/\n");
    assertThatThrownBy(
            () ->
                StandaloneObjectStore.open(
                    DataDirectory.at(root), ServerSettings.of(Map.of()).bucket()))
        .hasMessageContaining("are in s3://tables/");
  }

  @Test
  void shouldReportInvalidSettings() {
    assertThatThrownBy(
            () ->
                StandaloneObjectStore.open(
                    DataDirectory.at(root),
                    ServerSettings.of(Map.of("WEIR_STORAGE_BUCKET", "tables")).bucket()))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("endpoint is not an http or https URL");
  }
}
