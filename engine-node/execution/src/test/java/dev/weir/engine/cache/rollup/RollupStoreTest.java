package dev.weir.engine.cache.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.analyzer.rollup.RollupShape;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollupStoreTest {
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

    assertThat(store.listBuilt()).hasSize(RollupStore.BUILT_MAX).contains(all.getFirst());
    assertThat(all)
        .filteredOn(rollup -> store.find(rollup.key()) != null)
        .hasSize(RollupStore.BUILT_MAX + RollupStore.CANDIDATES_MAX);
  }
}
