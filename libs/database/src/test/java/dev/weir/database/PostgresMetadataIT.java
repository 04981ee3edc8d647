package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the contract against a real PostgreSQL server. */
class PostgresMetadataIT extends MetadataContractTest {
  private static TestingPostgresDatabase template;
  private TestingPostgresDatabase postgres;

  /** Migrates once for all tests, because the migrations take longer than a test. */
  @BeforeAll
  static void migrate() {
    template = TestingPostgresDatabase.create();
    MetadataDatabase.open(template.config(4)).close();
  }

  @Override
  @BeforeEach
  void openDatabase() {
    postgres = template.copy();
    super.openDatabase();
  }

  @Override
  @AfterEach
  void closeDatabase() {
    super.closeDatabase();
    postgres.close();
  }

  @Override
  protected MetadataDatabase open() {
    return MetadataDatabase.open(postgres.config(4));
  }

  private static DatabaseConfig config(String user, int port) {
    return new DatabaseConfig(
        "jdbc:postgresql://127.0.0.1:" + port + "/postgres", user, "a secret", null, 4);
  }

  @Test
  void shouldNotRevealThePasswordWhenLoginFails() {
    assertThatThrownBy(() -> MetadataDatabase.open(config("nobody", postgres.port())))
        .isInstanceOfSatisfying(WeirException.class, e -> assertRefusal(e));
  }

  @Test
  void shouldReportAnUnreachableServer() {
    int port = TestingPorts.findFree();
    assertThatThrownBy(() -> MetadataDatabase.open(config("postgres", port)))
        .isInstanceOfSatisfying(WeirException.class, e -> assertRefusal(e));
  }

  private static void assertRefusal(WeirException e) {
    assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE);
    assertThat(e.getMessage() + e.hint()).doesNotContain("a secret");
  }
}
