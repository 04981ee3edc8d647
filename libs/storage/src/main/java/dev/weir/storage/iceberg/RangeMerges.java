package dev.weir.storage.iceberg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Chooses overlapping data files to merge into disjoint key ranges. One merge sorts at most {@link
 * #FILES_MAX} files and splits the result, so its cost does not depend on the table's size.
 * Repeated merges narrow the widest files first, like the passes of a distribution sort. A file's
 * width is measured by the number of files that it overlaps. Stateless.
 */
public final class RangeMerges {
  /** Maximum number of files in one merge. */
  public static final int FILES_MAX = 8;

  /** The minimum share of the rewritten bytes that must be out of place. */
  public static final double BENEFIT_MIN = 0.05;

  /** The number of similarly wide files that are merged while a table is being written. */
  private static final int PEERS_MIN = 4;

  private RangeMerges() {}

  /**
   * Returns files of similar width to merge, or an empty list. Each merge narrows them about
   * fourfold, so a row is rewritten a logarithmic number of times.
   *
   * @param files the files of one partition
   */
  public static List<FileKeyRange> ofPeers(List<FileKeyRange> files) {
    return find(files, (peers, all) -> peers.size() >= PEERS_MIN ? peers : List.of());
  }

  /**
   * Returns the next files to merge so that the ranges become disjoint, or an empty list. A small
   * overlap is left alone, because removing it could rewrite the whole table.
   *
   * @param files the files of one partition
   */
  public static List<FileKeyRange> toDisjoint(List<FileKeyRange> files) {
    return find(
        files,
        (peers, all) -> {
          long bytes = FileKeyRange.bytesOf(all);
          long largest = all.stream().mapToLong(FileKeyRange::bytes).max().orElseThrow();
          long misplaced = Math.min(FileKeyRange.bytesOf(peers), bytes - largest);
          return misplaced >= BENEFIT_MIN * bytes ? all : List.of();
        });
  }

  /**
   * Offers each file to {@code choice}, the widest first.
   *
   * @param choice receives the file with the overlapping files that are more than half as wide, and
   *     the file with all overlapping files; returns the files to merge, or none to skip the file
   */
  private static List<FileKeyRange> find(
      List<FileKeyRange> files, BinaryOperator<List<FileKeyRange>> choice) {
    List<FileKeyRange> remaining = new ArrayList<>(files);
    while (true) {
      Map<FileKeyRange, Integer> widths = KeyRanges.countOverlaps(remaining);
      ToIntFunction<FileKeyRange> width = file -> widths.getOrDefault(file, 0);
      remaining.removeIf(file -> width.applyAsInt(file) == 0);
      if (remaining.isEmpty()) {
        return List.of();
      }
      remaining.sort(
          Comparator.comparingInt(width).reversed().thenComparingInt(FileKeyRange::lower));
      FileKeyRange widest = remaining.removeFirst();
      List<FileKeyRange> all =
          Stream.concat(Stream.of(widest), remaining.stream().filter(widest::overlaps)).toList();
      List<FileKeyRange> peers =
          all.stream()
              .filter(file -> 2 * width.applyAsInt(file) > width.applyAsInt(widest))
              .toList();
      List<FileKeyRange> chosen = choice.apply(peers, all);
      if (!chosen.isEmpty()) {
        return chosen.stream().limit(FILES_MAX).toList();
      }
    }
  }
}
