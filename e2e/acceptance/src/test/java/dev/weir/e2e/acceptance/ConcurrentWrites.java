package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The acceptance step in which eight writers and a compaction share one table. */
final class ConcurrentWrites {
  private static final int WRITERS = 8;
  private static final int ROUNDS = 3;

  private ConcurrentWrites() {}

  static void run(AcceptanceRestClient api) throws Exception {
    api.sql(
        "CREATE TABLE counters PRIMARY KEY (id) AS SELECT range AS id, 0 AS n FROM range(1000)");
    long compacted = 0;
    try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
      List<Future<?>> writers = new ArrayList<>();
      for (int writer = 1; writer <= WRITERS; writer++) {
        int id = writer;
        writers.add(threads.submit(() -> write(api, id)));
      }
      while (!writers.stream().allMatch(Future::isDone)) {
        compacted += api.sql("OPTIMIZE TABLE counters").at("/0/0").asLong();
      }
      for (Future<?> writer : writers) {
        writer.get();
      }
    }

    assertThat(compacted).as("files removed by compaction").isPositive();
    assertThat(api.sql("SELECT n, count(*) FROM counters GROUP BY n ORDER BY n"))
        .hasToString("[[-1,24],[0,991],[3,8],[8,1]]");
    api.sql("DROP TABLE counters");
  }

  /** On pods, the inserts run on a gateway and the updates on a compute node. */
  private static Object write(AcceptanceRestClient api, int id) throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      api.sql("UPDATE counters SET n = n + 1 WHERE id = " + id);
      api.sql("INSERT INTO counters VALUES (%d, -1)".formatted(id * 1000 + round));
    }
    return api.sql("UPDATE counters SET n = n + 1 WHERE id = 0");
  }
}
