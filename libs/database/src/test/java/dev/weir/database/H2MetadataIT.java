package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.audit.AuditEntry;
import dev.weir.database.audit.AuditRepository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import org.h2.Driver;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the contract against the embedded H2 database of standalone mode. */
class H2MetadataIT extends MetadataContractTest {
  private static final String FILE = "web.mv.db";

  @TempDir static Path template;
  @TempDir Path folder;

  /** Migrates once for all tests, because the migrations take longer than a test. */
  @BeforeAll
  static void migrate() {
    MetadataDatabase.open(DatabaseConfig.onDisk(template)).close();
  }

  @Override
  @BeforeEach
  void openDatabase() {
    try {
      Files.copy(template.resolve(FILE), folder.resolve(FILE));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    super.openDatabase();
  }

  @Override
  protected MetadataDatabase open() {
    return MetadataDatabase.open(DatabaseConfig.onDisk(folder));
  }

  @Test
  void shouldSurviveAThreadInterrupt() throws InterruptedException {
    // Given
    AuditRepository audit = new AuditRepository(database);

    // When
    Thread stopped =
        Thread.ofVirtual()
            .start(
                () -> {
                  Thread.currentThread().interrupt();
                  insert(audit, new AuditEntry("default", 1, "ada", "apply", "a", "OK"));
                });
    stopped.join();
    insert(audit, new AuditEntry("default", 2, "ada", "apply", "b", "OK"));

    // Then
    assertThat(audit.list("default", new AuditRepository.Page(null, null, 10)))
        .extracting(retained -> retained.entry().object())
        .containsExactly("b", "a");
  }

  @Test
  void shouldRefuseAFolderThatIsAFile() throws IOException {
    // Given
    Path file = Files.writeString(folder.resolve("file"), "x");

    // Then
    assertRefused(file.resolve("below"), ErrorCode.DATA_FOLDER_UNUSABLE);
  }

  @Test
  void shouldRejectACorruptDatabase() throws IOException {
    // Given
    Path other = Files.createDirectory(folder.resolve("other"));
    Files.write(other.resolve(FILE), new byte[100_000]);

    // Then
    assertRefused(other, ErrorCode.DATA_FOLDER_UNUSABLE);
  }

  @Test
  void shouldRefuseADatabaseOfANewerVersion() throws SQLException {
    // Given a schema that a later version of Weir has migrated
    Path other = folder.resolve("newer");
    MetadataDatabase.open(DatabaseConfig.onDisk(other)).close();
    try (Connection connection =
            new Driver().connect(DatabaseConfig.onDisk(other).url(), new Properties());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "INSERT INTO \"flyway_schema_history\" SELECT 99, '99', \"description\", \"type\","
              + " \"script\", \"checksum\", \"installed_by\", \"installed_on\","
              + " \"execution_time\", \"success\" FROM \"flyway_schema_history\""
              + " WHERE \"version\" = '1'");
      statement.execute("SHUTDOWN");
    }

    // Then
    assertRefused(other, ErrorCode.DATA_FOLDER_UNUSABLE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdbc:sqlite:x", "jdbc:oracle:thin:@x/y"})
  void shouldRejectAnUnsupportedDatabaseProduct(String url) {
    assertThatThrownBy(() -> MetadataDatabase.open(new DatabaseConfig(url, null, "pw", null, 1)))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.INVALID_CONFIGURATION);
              assertThat(e.getMessage() + e.hint())
                  .contains("jdbc:postgresql:")
                  .doesNotContain(url, "pw");
            });
  }

  private static void assertRefused(Path folder, ErrorCode code) {
    assertThatThrownBy(() -> MetadataDatabase.open(DatabaseConfig.onDisk(folder)))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).as(e.getMessage()).isEqualTo(code);
              assertThat(e.hint()).isNotBlank();
            });
  }
}
