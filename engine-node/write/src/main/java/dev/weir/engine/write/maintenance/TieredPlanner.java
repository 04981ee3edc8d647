package dev.weir.engine.write.maintenance;

import dev.weir.engine.analyzer.command.CompactionTier;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.iceberg.FileKeyRange;
import dev.weir.storage.iceberg.KeyRanges;
import dev.weir.storage.iceberg.RangeMerges;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.Table;

/**
 * Selects the next data files to merge in a table that gets a small file with every commit. Files
 * are merged with others of similar size, so a row is rewritten a logarithmic number of times and
 * the number of files stays logarithmic too. Stateless.
 */
public final class TieredPlanner {
  /** The target size divided by the size limit of {@link CompactionTier#SMALL}. */
  private static final int SMALL_DIVISOR = 64;

  /** The target size divided by the size below which a rewrite costs less than its commit. */
  private static final int TRIVIAL_DIVISOR = 2_000;

  private static final int SMALL_FILES_MIN = 6;
  private static final int MEDIUM_FILES_MIN = 4;
  private static final int FILES_MAX = 256;

  /** The minimum size of a merge's result as a multiple of its largest file. */
  private static final int GROWTH_MIN = 3;

  /** The share of deleted rows at which a file is rewritten on its own. */
  private static final double REWRITE_SHARE = 0.2;

  /**
   * The same for an idle table. It is low because any deleted row slows the scan of its whole file.
   */
  private static final double FINAL_REWRITE_SHARE = 0.002;

  private TieredPlanner() {}

  /** Returns the tiers in which a merge is due. */
  public static Set<CompactionTier> dueTiers(Table table) {
    List<List<FileKeyRange>> partitions = KeyRanges.byPartition(table, Compaction.files(table));
    long targetBytes = TableLayout.of(table).fileBytes();
    return Stream.of(CompactionTier.values())
        .filter(tier -> !next(tier, partitions, targetBytes).isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the files of the next merge, all of one partition; empty if none is due. */
  static List<FileKeyRange> next(
      CompactionTier tier, List<List<FileKeyRange>> partitions, long targetBytes) {
    return partitions.stream()
        .sorted(Comparator.<List<FileKeyRange>>comparingInt(List::size).reversed())
        .map(files -> nextOf(tier, files, targetBytes))
        .filter(group -> !group.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static List<FileKeyRange> nextOf(
      CompactionTier tier, List<FileKeyRange> all, long targetBytes) {
    List<FileKeyRange> files =
        all.stream()
            .filter(file -> tier == CompactionTier.FINAL || tierOf(file, targetBytes) == tier)
            .sorted(Comparator.comparingLong(FileKeyRange::bytes))
            .toList();
    List<FileKeyRange> merge =
        switch (tier) {
          case SMALL -> similar(files, SMALL_FILES_MIN, targetBytes);
          case MEDIUM -> similar(files, MEDIUM_FILES_MIN, targetBytes);
          case LARGE -> RangeMerges.ofPeers(files);
          case FINAL -> finalMerge(files, targetBytes);
        };
    if (!merge.isEmpty()) {
      return merge;
    }
    return files.stream()
        .filter(file -> isRewriteDue(file, tier, targetBytes))
        .max(Comparator.comparingDouble(FileKeyRange::deletedShare))
        .stream()
        .toList();
  }

  private static boolean isRewriteDue(FileKeyRange file, CompactionTier tier, long targetBytes) {
    if (tier != CompactionTier.FINAL) {
      // The next merge of similar files includes a trivial file anyway.
      return file.deletedShare() >= REWRITE_SHARE && file.bytes() > targetBytes / TRIVIAL_DIVISOR;
    }
    return tierOf(file, targetBytes) == CompactionTier.SMALL
        ? file.deletedShare() > 0
        : file.deletedShare() >= FINAL_REWRITE_SHARE;
  }

  private static CompactionTier tierOf(FileKeyRange file, long targetBytes) {
    if (file.isLarge(targetBytes)) {
      return CompactionTier.LARGE;
    }
    return file.bytes() < targetBytes / SMALL_DIVISOR
        ? CompactionTier.SMALL
        : CompactionTier.MEDIUM;
  }

  private static List<FileKeyRange> similar(
      List<FileKeyRange> bySize, int filesMin, long targetBytes) {
    return longestPrefix(
        bySize,
        targetBytes,
        files ->
            files.size() >= filesMin
                && (files.getLast().bytes() <= targetBytes / TRIVIAL_DIVISOR
                    || GROWTH_MIN * files.getLast().bytes() <= FileKeyRange.bytesOf(files)));
  }

  private static List<FileKeyRange> finalMerge(List<FileKeyRange> bySize, long targetBytes) {
    List<FileKeyRange> rest =
        longestPrefix(
            bySize.stream().filter(file -> !file.isLarge(targetBytes)).toList(),
            targetBytes,
            files -> {
              long bytes = FileKeyRange.bytesOf(files);
              double unchanged = files.getLast().bytes() * (1 - files.getLast().deletedShare());
              return bytes <= targetBytes / TRIVIAL_DIVISOR
                  ? unchanged < bytes
                  : bytes - unchanged >= RangeMerges.BENEFIT_MIN * bytes;
            });
    return rest.isEmpty() ? RangeMerges.toDisjoint(bySize) : rest;
  }

  /** Returns the most files, from the smallest on, that are worth merging; empty if none are. */
  private static List<FileKeyRange> longestPrefix(
      List<FileKeyRange> bySize, long targetBytes, Predicate<List<FileKeyRange>> worthwhile) {
    for (int count = Math.min(FILES_MAX, bySize.size()); count > 0; count--) {
      List<FileKeyRange> files = bySize.subList(0, count);
      if (FileKeyRange.bytesOf(files) <= 2 * targetBytes && worthwhile.test(files)) {
        return files;
      }
    }
    return List.of();
  }
}
