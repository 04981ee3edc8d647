package dev.weir.engine.testing;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.hot.HotDatabase;
import dev.weir.engine.execution.hot.HotDatabaseBuilder;
import dev.weir.engine.execution.hot.HotTables;
import dev.weir.engine.execution.hot.HotWrite;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
  private final HotDatabaseBuilder filler;
  private final Map<String, Set<String>> requested = new TreeMap<>();
  private boolean on;

  TestingHotTables(Path root, HotDatabaseBuilder filler) {
    this.folder = root.resolve("engine").resolve("staging");
    this.filler = filler;
  }

  /** Enables or disables the hot tier. */
  public void setEnabled(boolean hot) {
    on = hot;
    requested.clear();
  }

  /** Returns the columns requested for each table since the hot tier was enabled. */
  public Map<String, Set<String>> requestedColumns() {
    return requested;
  }

  @Override
  public @Nullable Lease lease(
      ResolvedTable table, PlannedTable planned, Set<Integer> columns, long statementRows) {
    if (!on) {
      return null;
    }
    List<NestedField> fields =
        table.schema().columns().stream()
            .filter(field -> columns.contains(field.fieldId()))
            .toList();
    Set<String> names = requested.computeIfAbsent(table.name().name(), unseen -> new TreeSet<>());
    fields.forEach(field -> names.add(field.name()));
    if (fields.isEmpty()) {
      fields = List.of(table.schema().columns().getFirst());
    }
    try {
      HotDatabase database =
          filler.fill(
              new HotDatabaseBuilder.Source(table, fields, planned),
              Files.createDirectories(folder),
              NUMBERS.incrementAndGet(),
              new HotWrite(Duration.ofMinutes(1)));
      Set<Integer> ids = Set.copyOf(fields.stream().map(NestedField::fieldId).toList());
      return new SingleUseLease(database, new HotScan(database.relation(), ids));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private record SingleUseLease(HotDatabase database, HotScan scan) implements Lease {
    @Override
    public void invalidate() {}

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
