package dev.weir.meta.service;

import dev.weir.contracts.meta.Scopes;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.v1.DiscardedFolderRecord;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects the folders that one log entry makes unreachable. The entry records them, and {@link
 * ScopeCleaner} deletes them. Not thread-safe.
 */
final class DiscardedFolders {
  /** Matches the folder, with its random suffix, that meta assigned to a new relation. */
  private static final Pattern RELATION =
      Pattern.compile("(.+-\\p{XDigit}{8})/metadata/(" + Scopes.STAGING_FOLDER + "[^/]+/)?[^/]+");

  private static final Pattern STAGING =
      Pattern.compile("(.+/" + Scopes.STAGING_FOLDER + "[\\p{XDigit}-]{36})/[^/]+");

  private final Set<String> locations = new TreeSet<>();

  /** Discards all files of a relation that was never in the catalog. */
  void addRelation(RelationRecord relation) {
    add(RELATION, relation);
  }

  /** Discards the metadata files that a transaction staged for a table. */
  void addStaging(RelationRecord staged) {
    add(STAGING, staged);
  }

  /**
   * Discards what a transaction that is not committed has staged. The data files that it added to
   * existing tables become orphans, which VACUUM deletes.
   */
  void addRolledBack(SqlTransactionRecord transaction) {
    for (SqlTransactionRecord.Relation relation : transaction.getRelationsList()) {
      if (!relation.hasBase()) {
        addRelation(relation.getStaged());
      } else if (!relation.getBase().equals(relation.getStaged())) {
        addStaging(relation.getStaged());
      }
    }
  }

  private void add(Pattern folder, RelationRecord relation) {
    Matcher match = folder.matcher(relation.getMetadataLocation());
    if (match.matches()) {
      locations.add(match.group(1));
    }
  }

  boolean isEmpty() {
    return locations.isEmpty();
  }

  void saveTo(ConditionalWrite write) {
    for (String location : locations) {
      write.put(
          StateKeys.discardedFolder(location),
          DiscardedFolderRecord.newBuilder().setLocation(location).build());
    }
  }
}
