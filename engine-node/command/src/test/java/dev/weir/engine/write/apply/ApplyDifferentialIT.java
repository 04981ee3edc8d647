package dev.weir.engine.write.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.segment.SegmentRef;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares random changes, versions and batch boundaries with {@link TestingModel}. Two appliers
 * compete for each set, while a third process compacts the table and inserts and deletes a row.
 */
class ApplyDifferentialIT {
  private static final List<String> REGIONS = List.of("north", "south");
  private static final int KEYS = 25;

  @TempDir Path folder;

  @Test
  void shouldEqualTheModel() throws Exception {
    compare(new TestingEngine(folder), 0, 6);
  }

  /** The seed's low bits select log order, partitioning and format version 3. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 7})
  void shouldEqualTheModelInEveryLayout(int seed) throws Exception {
    compare(new TestingEngine(folder), seed, 30);
  }

  @Test
  @Tag("long")
  void shouldEqualTheModelThroughTheFileCache() throws Exception {
    try (TestingBucket bucket = TestingBucket.start()) {
      compare(bucket.engine(folder), 16, 20);
    }
  }

  private void compare(TestingEngine engine, int seed, int sets) throws Exception {
    try (TestingStatements db = new TestingStatements(folder, engine, config -> config);
        TestingStatements second = db.otherProcess(engine.warehouse().store());
        TestingStatements third = db.otherProcess(engine.warehouse().store())) {
      compare(db, second, third, seed, sets);
    }
  }

  private static void compare(
      TestingStatements db, TestingStatements second, TestingStatements third, int seed, int sets)
      throws Exception {
    boolean versioned = (seed & 1) == 0;
    db.run(
        "CREATE TABLE t (id INTEGER PRIMARY KEY, v BIGINT, region VARCHAR, body VARCHAR) %s WITH (format_version = %s%s)"
            .formatted(
                (seed & 2) == 0 ? "" : "PARTITIONED BY (region)",
                (seed & 4) == 0 ? 2 : 3,
                versioned ? ", version_column = 'v'" : ""));
    Random random = new Random(seed);
    try (TestingModel model = new TestingModel(versioned);
        ExecutorService threads = Executors.newCachedThreadPool()) {
      for (int offset = 0; offset < sets; offset++) {
        long rejected = model.rejected();
        boolean truncates = random.nextInt(15) == 0;
        boolean dependent = random.nextBoolean();
        boolean compacts = random.nextInt(3) == 0;
        List<SegmentRef> segments = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
          segments.add(
              segment(db, random, model, offset, dependent, truncates && segments.isEmpty()));
        }
        ChangeSet set = TestingChanges.set(db.table("t"), offset, segments);

        List<Future<List<AppliedChanges>>> results =
            threads.invokeAll(
                List.of(
                    applying(db, set), applying(second, set), () -> interfere(third, compacts)));

        List<AppliedChanges> applied = new ArrayList<>();
        for (Future<List<AppliedChanges>> result : results) {
          applied.addAll(result.get());
        }
        assertThat(applied).hasSize(1);
        assertThat(db.rows("SELECT * FROM t ORDER BY id"))
            .as("set " + offset)
            .isEqualTo(model.rows());
        assertThat(applied.getFirst().rejectedRows()).isEqualTo(model.rejected() - rejected);
      }
      assertThat(RejectedRows.count(db.table("t").properties())).isEqualTo(model.rejected());
    }
  }

  private static Callable<List<AppliedChanges>> applying(TestingStatements process, ChangeSet set) {
    return () -> {
      try {
        return List.of(process.applier().apply(set));
      } catch (StaleOffsetsException lost) {
        return List.of();
      }
    };
  }

  private static List<AppliedChanges> interfere(TestingStatements third, boolean compacts)
      throws InterruptedException {
    if (compacts) {
      third.run("OPTIMIZE t");
    }
    third.run("INSERT INTO t VALUES (-1, 0, 'north', 'sql')");
    third.run("DELETE FROM t WHERE id = -1");
    return List.of();
  }

  /**
   * @param dependent whether changes may have a row filter or an unchanged column
   */
  private static SegmentRef segment(
      TestingStatements db,
      Random random,
      TestingModel model,
      int offset,
      boolean dependent,
      boolean truncates)
      throws SQLException {
    String sender = dependent && !truncates && random.nextBoolean() ? region(random) : null;
    TestingChanges changes =
        new TestingChanges(db).under(sender == null ? null : "region = '" + sender + "'");
    if (truncates) {
      changes.upsert(KEYS, 0, "north", "truncated").truncate();
      model.truncate();
    }
    for (int i = random.nextInt(30); i >= 0; i--) {
      int id = random.nextInt(KEYS);
      long version = offset + random.nextInt(8) - 10;
      if (random.nextInt(4) == 0) {
        Long deleted = random.nextInt(3) == 0 ? null : version;
        changes.delete(id, deleted);
        model.delete(id, deleted, sender);
      } else {
        String region = region(random);
        String body = dependent && random.nextInt(3) == 0 ? null : "b" + random.nextInt(1_000_000);
        changes.upsert(id, version, region, body == null ? TestingChanges.UNCHANGED : body);
        model.upsert(id, version, region, body, sender);
      }
    }
    return changes.put();
  }

  private static String region(Random random) {
    return REGIONS.get(random.nextInt(REGIONS.size()));
  }
}
