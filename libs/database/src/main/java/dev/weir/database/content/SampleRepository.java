package dev.weir.database.content;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ObjectId;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.List;

/** Records which objects were generated as sample data. Thread-safe. */
public final class SampleRepository {
  private final MetadataDatabase database;

  public SampleRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Lists the generated objects, including those that were deleted since. */
  public List<ObjectId> list(String tenant) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT kind, object_id FROM sample_object WHERE tenant = ?",
                ObjectId::read,
                tenant));
  }

  public void add(String tenant, ObjectId object) {
    int unused =
        database.transact(
            connection ->
                JdbcStatements.update(
                    connection,
                    "INSERT INTO sample_object (tenant, kind, object_id) VALUES (?, ?, ?)",
                    tenant,
                    object.kind().label(),
                    object.id()));
  }

  public void clear(String tenant) {
    int unused =
        database.transact(
            connection ->
                JdbcStatements.update(
                    connection, "DELETE FROM sample_object WHERE tenant = ?", tenant));
  }
}
