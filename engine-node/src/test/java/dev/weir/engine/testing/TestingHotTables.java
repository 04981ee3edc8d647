package dev.weir.engine.testing;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.HotDatabase;
import dev.weir.engine.execution.duckdb.HotFiller;
import dev.weir.engine.execution.duckdb.HotTables;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * A fake hot tier that builds a copy of each table for a single statement, with exactly the
 * requested columns. Not thread-safe.
 */
public final class TestingHotTables implements HotTables {
  private static final AtomicLong NUMBERS = new AtomicLong(1_000_000);

  private final Path folder;
  private final HotFiller filler;
  private final Map<String, Set<String>> asked = new TreeMap<>();
  private boolean on;

  TestingHotTables(Path root, HotFiller filler) {
    this.folder = root.resolve("engine").resolve("staging");
    this.filler = filler;
  }

  /** Enables or disables the hot tier. */
  public void turn(boolean hot) {
    on = hot;
    asked.clear();
  }

  /** Returns the columns requested for each table since the hot tier was enabled. */
  public Map<String, Set<String>> asked() {
    return asked;
  }

  @Override
  public @Nullable Lease lease(ResolvedTable table, PlannedTable planned, Set<Integer> columns) {
    if (!on) {
      return null;
    }
    List<NestedField> fields =
        table.schema().columns().stream()
            .filter(field -> columns.contains(field.fieldId()))
            .toList();
    Set<String> names = asked.computeIfAbsent(table.name().name(), unseen -> new TreeSet<>());
    fields.forEach(field -> names.add(field.name()));
    if (fields.isEmpty()) {
      fields = List.of(table.schema().columns().getFirst());
    }
    try {
      HotDatabase database =
          filler.fill(
              new HotFiller.Source(table, fields, null, planned, planned.files()),
              Files.createDirectories(folder),
              NUMBERS.incrementAndGet(),
              Instant.now().plusSeconds(60));
      Set<Integer> ids = Set.copyOf(fields.stream().map(NestedField::fieldId).toList());
      return new Made(database, new HotScan(database.relation(), ids));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private record Made(HotDatabase database, HotScan scan) implements Lease {
    @Override
    public void giveUp() {}

    @Override
    public void close() {
      try {
        database.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
