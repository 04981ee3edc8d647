package dev.weir.engine.write.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.write.staging.StagedWork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredFilesIT {
  @Test
  void shouldRetainPositionListsThatConcurrentWritesEvict(@TempDir Path folder) throws Exception {
    TestingIcebergWarehouse warehouse = new TestingIcebergWarehouse(folder);
    try (TestingEngine engine = TestingEngine.evictingDeletes(folder, warehouse);
        StagedWork work =
            new StagedWork(Files.createDirectories(folder.resolve("engine/staging/write")))) {
      Table table = warehouse.table("t", Types.NestedField.required(1, "id", Types.LongType.get()));
      TestingDeletes deletes = new TestingDeletes(warehouse, folder);
      for (long position = 0; position < 3; position++) {
        deletes.byPosition("t", warehouse.insert("t", "FROM range(5)"), List.of(position));
      }
      table.refresh();
      StoredFiles stored = new StoredFiles(warehouse.store(), engine.sessions());

      List<Callable<Path>> writes = new ArrayList<>();
      for (var file :
          stored.version(table, table.currentSnapshot(), Expressions.alwaysTrue()).all()) {
        writes.add(() -> Path.of(stored.deletedRows(table, file, work)));
      }
      List<Path> lists = new ArrayList<>();
      try (ExecutorService threads = Executors.newFixedThreadPool(writes.size() - 1)) {
        for (int round = 0; round < 15; round++) {
          lists.clear();
          for (Future<Path> list : threads.invokeAll(writes)) {
            lists.add(list.get());
          }
        }
      }

      String query =
          "SELECT list(p ORDER BY p)::VARCHAR FROM " + StoredFiles.writtenRelation(lists) + " t(p)";
      try (Connection connection = engine.sessions().connect();
          Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery(query)) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getString(1)).isEqualTo("[0, 1, 2]");
      }
    }
  }
}
