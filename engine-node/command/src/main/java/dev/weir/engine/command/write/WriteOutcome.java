package dev.weir.engine.command.write;

import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.maintenance.Compaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of any statement that writes data files.
 *
 * @param filesRemoved the number of data files that a compaction replaced; 0 for other statements
 * @param applied the result of a change set; null for a stale set and for other statements
 */
public record WriteOutcome(WriteResult result, int filesRemoved, @Nullable AppliedChanges applied) {
  /** Creates the outcome of a SQL statement. */
  public WriteOutcome(WriteResult result, int filesRemoved) {
    this(result, filesRemoved, null);
  }

  static WriteOutcome of(WriteResult result) {
    return new WriteOutcome(result, 0);
  }

  static WriteOutcome of(Compaction.Outcome compacted) {
    return new WriteOutcome(
        new WriteResult(compacted.rows(), compacted.added(), compacted.bytes(), 0, null, List.of()),
        compacted.removed());
  }

  Compaction.Outcome toCompaction() {
    return new Compaction.Outcome(filesRemoved, result.files(), result.rows(), result.bytes());
  }
}
