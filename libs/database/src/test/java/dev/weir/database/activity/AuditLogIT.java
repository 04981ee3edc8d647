package dev.weir.database.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.audit.AuditEntry;
import dev.weir.database.audit.AuditRepository;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogIT {
  private static final Caller ADA = TestingCallers.user("default", "ada", "Ada");
  private static final Caller BOB = TestingCallers.user("default", "bob", "Bob");

  @TempDir Path folder;
  private MetadataDatabase database;

  private AuditLog audit;

  @BeforeEach
  void open() {
    database = MetadataDatabase.open(DatabaseConfig.onDisk(folder));

    audit = new AuditLog(() -> database, InstantSource.system());
  }

  @AfterEach
  void close() {
    audit.close();
    database.close();
  }

  @Test
  void shouldStripLineBreaksAndTerminalEscapes() {
    // When
    audit.record(ADA, "grant", "GRANT\r\n SELECT\t\u001b[2J\u009b2J\u202e\u2028ON t ", AuditLog.OK);
    audit.record(ADA, "grant", "x".repeat(AuditEntry.OBJECT_MAX + 1), AuditLog.OK);

    // Then
    assertThat(objects()).containsExactly("x".repeat(599) + "…", "GRANT SELECT [2J 2J ON t");
  }

  @Test
  void shouldRecordARepeatedActionOnce() {
    // When
    for (int i = 0; i < 3; i++) {
      audit.recordOnce(ADA, "request", "GET /a", "PERMISSION_DENIED");
      audit.recordOnce(BOB, "request", "GET /a", "PERMISSION_DENIED");
      audit.recordOnce(ADA, "request", "GET /b", "PERMISSION_DENIED");
    }

    // Then
    assertThat(objects()).containsExactly("GET /b", "GET /a", "GET /a");
  }

  @Test
  void shouldNotFailTheActionWhenTheDatabaseIsDown() {
    database.close();
    assertThatCode(() -> audit.record(ADA, "apply", "Dashboard a", AuditLog.OK))
        .doesNotThrowAnyException();
  }

  private List<String> objects() {
    return audit.list("default", new AuditRepository.Page(null, null, 100)).stream()
        .map(retained -> retained.entry().object())
        .toList();
  }
}
