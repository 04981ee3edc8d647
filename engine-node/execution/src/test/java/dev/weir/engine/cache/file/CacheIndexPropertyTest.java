package dev.weir.engine.cache.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.cache.file.CacheIndex.Entry;
import dev.weir.engine.cache.file.CacheIndex.Reservation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class CacheIndexPropertyTest {
  private static final long BYTES_MAX = 100;
  private static final int[] SUMS = {0};

  /**
   * One random step of the test: a reader reserves columns of some files or, if {@code leaves} is
   * set, an existing reader releases its reservation.
   */
  record Step(Set<Integer> files, Set<Integer> columns, boolean leaves, boolean fails, int who) {
    List<FilePart> wanted() {
      return files.stream()
          .flatMap(
              file ->
                  Stream.concat(Stream.of(FilePart.BASE), columns.stream())
                      .map(column -> part("f" + file, column)))
          .toList();
    }
  }

  /**
   * Returns a cacheable part of a file. Column n has 10 * n bytes, and the base part (the footer)
   * has 3.
   */
  private static FilePart part(String file, int column) {
    return new FilePart(
        LocalCopy.of(file), column, List.of(new ByteRange(0, column == 0 ? 3 : 10L * column)));
  }

  @Provide
  Arbitrary<List<Step>> steps() {
    return Combinators.combine(
            Arbitraries.integers().between(1, 4).set().ofMinSize(1).ofMaxSize(2),
            Arbitraries.integers().between(1, 3).set().ofMaxSize(3),
            Arbitraries.of(true, false),
            Arbitraries.of(true, false, false, false),
            Arbitraries.integers().between(0, 100))
        .as(Step::new)
        .list()
        .ofMaxSize(60);
  }

  @Property(seed = "1")
  void shouldNeverEvictPartsInUseOrExceedTheLimit(@ForAll("steps") List<Step> steps) {
    CacheIndex index = new CacheIndex(BYTES_MAX);
    List<List<Entry>> users = new ArrayList<>();
    Set<Entry> disk = new HashSet<>();
    for (Step step : steps) {
      if (step.leaves()) {
        if (!users.isEmpty()) {
          index.release(users.remove(step.who() % users.size()));
        }
        continue;
      }
      List<FilePart> desired = step.wanted();
      Set<Entry> used = new HashSet<>();
      users.forEach(used::addAll);
      Reservation taken = index.reserve(desired);
      if (taken == null) {
        assertThat(bytes(used, desired) + total(desired)).isGreaterThan(BYTES_MAX);
        continue;
      }
      assertThat(Collections.disjoint(taken.evicted(), used)).isTrue();
      assertThat(disk).containsAll(taken.evicted());
      taken.evicted().forEach(disk::remove);
      disk.addAll(taken.desired());
      assertThat(taken.desired().stream().map(Entry::part))
          .containsExactlyInAnyOrderElementsOf(desired);
      assertThat(index.bytes())
          .isLessThanOrEqualTo(BYTES_MAX)
          .isEqualTo(disk.stream().mapToLong(Entry::bytes).sum());
      assertThat(disk)
          .as("a column is nothing without its base")
          .allMatch(entry -> hasBase(disk, entry));
      if (step.fails() && !taken.missing().isEmpty()) {
        // Simulate a failed fetch: the reader releases its reservation, and the entries being
        // fetched are removed.
        index.release(taken.desired());
        taken.missing().forEach(index::giveUp);
        taken.missing().forEach(index::freeSpace);
        taken.missing().forEach(disk::remove);
        // Also remove columns whose footer (base part) was removed. The footer was part of the
        // failed fetch, so no other reader had columns of these files.
        disk.removeIf(entry -> !hasBase(disk, entry) && forget(index, entry));
      } else {
        taken.missing().forEach(entry -> index.arrived(entry, SUMS));
        users.add(taken.desired());
      }
    }
    users.forEach(index::release);
    assertThat(
            index.reserve(
                List.of(
                    new FilePart(LocalCopy.of("all"), 0, List.of(new ByteRange(0, BYTES_MAX))))))
        .as("everything can go")
        .isNotNull();
    assertThat(index.bytes()).isEqualTo(BYTES_MAX);
  }

  private static boolean forget(CacheIndex index, Entry entry) {
    index.giveUp(entry);
    index.freeSpace(entry);
    return true;
  }

  private static boolean hasBase(Set<Entry> disk, Entry entry) {
    return disk.stream()
        .anyMatch(
            other -> other.part().isBase() && other.part().copy().equals(entry.part().copy()));
  }

  private static long total(List<FilePart> desired) {
    return desired.stream().mapToLong(FilePart::bytes).sum();
  }

  /** Returns the size of the parts that are in use and not in {@code desired}. */
  private static long bytes(Set<Entry> used, List<FilePart> desired) {
    return used.stream()
        .filter(entry -> !desired.contains(entry.part()))
        .mapToLong(Entry::bytes)
        .sum();
  }

  @Example
  void shouldRetainFrequentlyReadPartsDuringALargeScan() {
    CacheIndex index = new CacheIndex(BYTES_MAX);
    List<FilePart> dashboard = List.of(part("hot", 0), part("hot", 3));
    for (int i = 0; i < 3; i++) {
      use(index, dashboard);
    }

    for (int file = 0; file < 50; file++) {
      use(index, List.of(part("cold" + file, 0), part("cold" + file, 2)));
    }

    assertThat(dashboard).allMatch(index::has);
  }

  private static void use(CacheIndex index, List<FilePart> parts) {
    Reservation taken = index.reserve(parts);
    assertThat(taken).isNotNull();
    taken.missing().forEach(entry -> index.arrived(entry, SUMS));
    index.release(taken.desired());
  }

  @Example
  void shouldFreeTheSpaceOfAnAbandonedPartOnlyAfterItIsDeleted() {
    CacheIndex index = new CacheIndex(BYTES_MAX);
    List<FilePart> slow =
        List.of(new FilePart(LocalCopy.of("slow"), 0, List.of(new ByteRange(0, 60))));
    List<FilePart> other =
        List.of(new FilePart(LocalCopy.of("other"), 0, List.of(new ByteRange(0, 60))));
    Reservation taken = index.reserve(slow);
    index.release(taken.desired());

    taken.missing().forEach(index::giveUp);
    assertThat(index.reserve(other)).isNull();
    taken.missing().forEach(index::freeSpace);

    assertThat(index.reserve(other)).isNotNull();
  }
}
