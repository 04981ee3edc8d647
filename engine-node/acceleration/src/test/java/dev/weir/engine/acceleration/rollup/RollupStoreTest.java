package dev.weir.engine.acceleration.rollup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.engine.acceleration.DerivedStore;
import dev.weir.engine.analyzer.rollup.RollupShape;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollupStoreTest {
  @Test
  void shouldDetectAnOversizedFileWhileItIsWritten(@TempDir Path directory) {
    RollupStore store = new RollupStore(directory, 100, 0);
    RollupShape shape = new RollupShape(List.of(), 0, List.of(), List.of("count(*)"));
    Rollup rollup = new Rollup(new RollupKey(shape, ""), Map.of(), List.of(), new BuildBackoff());
    List<Boolean> oversized = new ArrayList<>();
    ToLongFunction<Path> writer =
        path -> {
          for (int size : List.of(100, 101)) {
            assertThatCode(() -> Files.write(path, new byte[size])).doesNotThrowAnyException();
            oversized.add(store.isWritingOversizedFile(rollup));
          }
          return 1;
        };

    assertThatThrownBy(() -> store.write(rollup, writer)).isInstanceOf(RollupException.class);

    assertThat(oversized).containsExactly(false, true);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void shouldBoundTenThousandShapesWithoutEvictingARollupInUse(@TempDir Path directory) {
    RollupStore store = new RollupStore(directory, 1 << 20, 0);
    List<Rollup> all = new ArrayList<>();

    for (int i = 0; i < 10_000; i++) {
      RollupShape shape = new RollupShape(List.of(), 0, List.of("v + " + i), List.of("count(*)"));
      Rollup rollup =
          store.track(
              new Rollup(new RollupKey(shape, ""), Map.of(), List.of(), new BuildBackoff()));
      all.add(rollup);
      if (i % 10 == 0) {
        store.publish(
            rollup,
            new RollupContents(
                new RollupColumns(shape, List.of()),
                new Partial(Map.of(), List.of(), false),
                List.of()));
        store.recordHit(all.getFirst());
      }
    }

    assertThat(store.listBuilt()).hasSize(DerivedStore.ENTRIES_MAX).contains(all.getFirst());
    assertThat(all)
        .filteredOn(rollup -> store.find(rollup.key()) != null)
        .hasSize(DerivedStore.ENTRIES_MAX + RollupStore.CANDIDATES_MAX);
  }
}
