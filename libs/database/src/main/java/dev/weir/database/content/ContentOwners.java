package dev.weir.database.content;

import dev.weir.database.identity.ContentKey;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.database.jdbc.JdbcStatements;

/** Changes the owner of stored content. */
public final class ContentOwners {
  private ContentOwners() {}

  /** Returns the write that stores an owner, which {@link ContentRepository#replace} preserves. */
  public static AdditionalWrite assign(ContentKey key, String ownerId) {
    return (connection, version) ->
        JdbcStatements.update(
            connection,
            "UPDATE content SET owner = ? WHERE tenant = ? AND kind = ? AND slug = ?",
            ownerId,
            key.tenant(),
            key.kind().label(),
            key.slug());
  }
}
