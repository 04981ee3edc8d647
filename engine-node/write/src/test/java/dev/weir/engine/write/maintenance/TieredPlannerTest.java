package dev.weir.engine.write.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.analyzer.command.CompactionTier;
import dev.weir.storage.iceberg.FileKeyRange;
import dev.weir.storage.iceberg.KeyRanges;
import dev.weir.storage.iceberg.RangeMerges;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the planner on a model in which a file is a sorted set of keys of one byte each. */
class TieredPlannerTest {
  private static final int TARGET = 2_048;

  private final Random random = new Random(1);
  private final Map<FileKeyRange, int[]> files = new HashMap<>();
  private int names;
  private long received;
  private long rewritten;

  private void add(int[] keys) {
    files.put(
        new FileKeyRange("f" + names++, keys.length, 0, keys[0], keys[keys.length - 1]), keys);
  }

  private void receive(int bytes) {
    add(random.ints(bytes, 0, Integer.MAX_VALUE).sorted().toArray());
    received += bytes;
  }

  private void mergeAll(CompactionTier tier) {
    for (int merges = 0; ; merges++) {
      assertThat(merges).isLessThan(1_000);
      List<FileKeyRange> group =
          TieredPlanner.next(tier, List.of(List.copyOf(files.keySet())), TARGET);
      if (group.isEmpty()) {
        return;
      }
      assertThat(FileKeyRange.bytesOf(group)).isLessThanOrEqualTo(RangeMerges.FILES_MAX * TARGET);
      int[] keys = group.stream().map(files::remove).flatMapToInt(IntStream::of).sorted().toArray();
      rewritten += keys.length;
      int step = Math.ceilDiv(keys.length, Math.ceilDiv(keys.length, TARGET));
      for (int from = 0; from < keys.length; from += step) {
        add(Arrays.copyOfRange(keys, from, Math.min(keys.length, from + step)));
      }
    }
  }

  private void assertDisjointRanges() {
    assertThat(KeyRanges.countOverlaps(files.keySet()).values()).containsOnly(0);
    assertThat(files.keySet())
        .allSatisfy(file -> assertThat(file.bytes()).isBetween(TARGET / 2L, TARGET * 3L / 2));
  }

  @Test
  void shouldKeepFewFilesAndRewriteEachRowFewTimes() {
    int filesMax = 0;
    for (int commit = 0; commit < 5_000; commit++) {
      receive(2 + random.nextInt(5));
      filesMax = Math.max(filesMax, files.size());
      mergeAll(CompactionTier.SMALL);
      mergeAll(CompactionTier.MEDIUM);
      mergeAll(CompactionTier.LARGE);
    }

    assertThat(filesMax).isLessThanOrEqualTo(35);
    assertThat(rewritten).isLessThan(8 * received);
    mergeAll(CompactionTier.FINAL);
    assertDisjointRanges();
  }

  @Test
  void shouldSortManyOverlappingFilesInBoundedSteps() {
    IntStream.range(0, 100).forEach(file -> receive(TARGET));

    mergeAll(CompactionTier.FINAL);

    assertThat(rewritten).isLessThan(10 * received);
    // The wide files that are too few to justify another pass over the table remain.
    List<FileKeyRange> narrow = new ArrayList<>(files.keySet());
    narrow.sort(Comparator.comparingInt(file -> file.upper() - file.lower()));
    narrow.subList(narrow.size() - 5, narrow.size()).forEach(files::remove);
    assertDisjointRanges();
  }

  @Test
  void shouldNotRewriteLargeFilesForSmallOverlaps() {
    IntStream.range(0, 10).forEach(file -> receive(TARGET));
    mergeAll(CompactionTier.FINAL);
    rewritten = 0;

    receive(10);
    mergeAll(CompactionTier.FINAL);

    assertThat(rewritten).isZero();
  }

  @Test
  void shouldCountOverlapsAsPairwiseComparisonDoes() {
    List<FileKeyRange> ranges =
        IntStream.range(0, 200)
            .mapToObj(
                name -> {
                  int lower = random.nextInt(12);
                  return new FileKeyRange("f" + name, 1, 0, lower, lower + random.nextInt(4));
                })
            .toList();

    assertThat(KeyRanges.countOverlaps(ranges))
        .allSatisfy((file, count) -> assertThat(ranges).filteredOn(file::overlaps).hasSize(count));
  }
}
