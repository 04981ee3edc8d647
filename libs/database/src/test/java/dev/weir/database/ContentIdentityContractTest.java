package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.content.TestingContentSummaries;
import dev.weir.database.content.TrashEntry;
import dev.weir.database.content.TrashRepository;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.notebook.NotebookResult;
import dev.weir.database.notebook.NotebookResultRepository;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The part of {@link MetadataContractTest} that covers IDs and reused names. */
abstract class ContentIdentityContractTest {
  protected MetadataDatabase database;

  /** Opens the database. Repeated calls within one test open the same database. */
  protected abstract MetadataDatabase open();

  @BeforeEach
  void openDatabase() {
    database = open();
  }

  @AfterEach
  void closeDatabase() {
    database.close();
  }

  @Test
  void shouldBindTheReferencesThatAnEarlierReleaseStored() {
    TestingUnboundContent.insert(database);

    database.close();
    database = open();

    String id = contents().list("t", ContentKind.MODEL).getFirst().id();
    assertThat(contents().findKey("t", id)).map(ContentKey::slug).contains("trips");
    TestingUnboundContent.check(database);
  }

  @Test
  void shouldPassNeitherUsageNorLateResultsToAnObjectThatTakesAName() {
    // Given
    ContentKey key = new ContentKey("default", ContentKind.NOTEBOOK, "late");
    TrashRepository trash = new TrashRepository(database);
    NotebookResultRepository results = new NotebookResultRepository(database);
    TrashEntry entry = new TrashEntry("managed-0a1b2c3d", key, "Late", "ada", "ada", 5);
    contents().insert(notebook(key, 1), "ada");
    database.transact(
        connection ->
            JdbcStatements.update(
                connection,
                "INSERT INTO content_usage VALUES"
                    + " ('default', 1, 'ada', 'NOTEBOOK', '', 'default/late', 1, 0, 0, 0, 0, 0, 0)"));
    MetadataDatabase.Work<List<String>> names =
        connection ->
            JdbcStatements.list(
                connection, "SELECT origin_name FROM content_usage", row -> row.getString(1));

    // When
    trash.add(entry);
    results.put(new NotebookResult("default", "late", "cell", "ada", 6, "[]"));
    contents().insert(notebook(key, 1), "eve");

    // Then
    assertThat(results.list("default", "late")).isEmpty();
    assertThat(database.transact(names)).containsExactly("default/late (deleted 0a1b2c3d)");
    trash.restore(entry, "other", json -> json);
    assertThat(database.transact(names)).containsExactly("default/other");
  }

  static StoredContent notebook(ContentKey key, long version) {
    return notebook(key, version, 1 + version);
  }

  static StoredContent notebook(ContentKey key, long version, long updated) {
    return new StoredContent(
        TestingContentSummaries.of(key, "Late", null, 1, List.of(), version, "ada", 1, updated),
        "{}");
  }

  ContentRepository contents() {
    return new ContentRepository(database);
  }
}
