package dev.weir.database.content;

import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates content summaries with default sharing, authorship and identity. */
public final class TestingContentSummaries {
  private TestingContentSummaries() {}

  /**
   * Creates the summary of an object that all users may view, with an ID derived from its kind,
   * title and creation time.
   */
  public static ContentSummary of(
      ContentKey key,
      String title,
      @Nullable String folder,
      int parts,
      List<String> relations,
      long version,
      String ownerId,
      long createdEpochMillis,
      long updatedEpochMillis) {
    return new ContentSummary(
        key,
        title,
        folder,
        parts,
        relations,
        version,
        ownerId,
        createdEpochMillis,
        updatedEpochMillis,
        Sharing.OPEN,
        new Authorship(List.of(ownerId), updatedEpochMillis),
        new ContentIdentity(
            UUID.nameUUIDFromBytes(
                    (key.kind() + title + createdEpochMillis).getBytes(StandardCharsets.UTF_8))
                .toString(),
            false,
            Map.of()));
  }
}
