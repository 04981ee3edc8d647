package dev.weir.engine.analyzer.lineage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.TableUse;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TableUseEntriesTest {
  private static final long DAY = TimeUnit.DAYS.toMillis(1);

  private final TableUseEntries entries = new TableUseEntries(3);

  @Test
  void shouldCountRepetitionsByUserAndDayWithoutEvictingEntries() {
    for (int i = 0; i < 100; i++) {
      entries.add(use("ada", i, List.of()));
      entries.add(use("bob", i, List.of()));
    }
    entries.add(use("ada", DAY, List.of()));

    assertThat(entries.after(0))
        .extracting(TableUse::principal, TableUse::repeats, TableUse::endedEpochMillis)
        .containsExactly(tuple("ada", 99L, 99L), tuple("bob", 99L, 99L), tuple("ada", 0L, DAY));
  }

  @Test
  void shouldNotChangeAnEntryThatWasListed() {
    entries.add(use("ada", 1, List.of()));
    List<TableUse> listed = entries.after(0);

    entries.add(use("ada", 2, List.of()));

    assertThat(entries.after(0)).hasSize(2).startsWith(listed.getFirst());
    assertThat(entries.after(1)).extracting(TableUse::number).containsExactly(2L);
  }

  @Test
  void shouldNotMergeWritesOrAddToAnEvictedEntry() {
    List<Derivation> made = List.of(new Derivation("s.b", true, null, List.of("s.a"), null));
    entries.add(use("ada", 1, List.of()));
    for (int i = 0; i < 3; i++) {
      entries.add(use("ada", 1, made));
    }

    entries.add(use("ada", 1, List.of()));

    assertThat(entries.after(0))
        .extracting(TableUse::number, TableUse::made)
        .containsExactly(tuple(3L, made), tuple(4L, made), tuple(5L, List.of()));
  }

  private static TableUse use(String user, long millis, List<Derivation> made) {
    Origin origin = Origin.of(Origin.Kind.DASHBOARD);
    return new TableUse(
        0, "default", user, origin, "FROM s.a", millis, List.of("s.a"), made, List.of(), 0);
  }
}
