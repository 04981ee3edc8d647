package dev.weir.database.content;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ObjectId;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.List;

/** Stores the certified marks. Thread-safe. */
public final class CertificationRepository {
  private static final String BY_KEY = " WHERE tenant = ? AND kind = ? AND object_id = ?";

  private final MetadataDatabase database;

  public CertificationRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Lists the marks of a tenant, including those of deleted objects. */
  public List<Certification> list(String tenant) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT kind, object_id, certified_by, certified_at, note, declared"
                    + " FROM certification WHERE tenant = ?",
                row ->
                    new Certification(
                        ObjectId.read(row),
                        row.getString("certified_by"),
                        row.getLong("certified_at"),
                        row.getString("note"),
                        row.getInt("declared") == 1),
                tenant));
  }

  /** Adds or replaces the mark of an object. */
  public void put(String tenant, Certification mark) {
    database.put(
        "UPDATE certification SET certified_by = ?, certified_at = ?, note = ?, declared = ?"
            + BY_KEY,
        "INSERT INTO certification (certified_by, certified_at, note, declared, tenant, kind, object_id)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        mark.certifiedById(),
        mark.epochMillis(),
        mark.note(),
        mark.declared() ? 1 : 0,
        tenant,
        mark.object().kind().label(),
        mark.object().id());
  }

  /** Deletes the mark of an object, and returns whether it had one. */
  public boolean delete(String tenant, ObjectId object) {
    return delete(tenant, object, "");
  }

  /** Like {@link #delete}, but retains a mark that an administrator set through the API. */
  public boolean deleteDeclared(String tenant, ObjectId object) {
    return delete(tenant, object, " AND declared = 1");
  }

  private boolean delete(String tenant, ObjectId object, String condition) {
    String sql = "DELETE FROM certification" + BY_KEY + condition;
    return database.transact(
            connection ->
                JdbcStatements.update(connection, sql, tenant, object.kind().label(), object.id()))
        > 0;
  }
}
