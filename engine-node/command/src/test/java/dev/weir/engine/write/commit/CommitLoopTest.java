package dev.weir.engine.write.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.TestingStatements;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitLoopTest {
  private static final TableIdentifier NAME = TableIdentifier.of("default", "t");

  private final InMemoryCatalog catalog = new InMemoryCatalog();
  private final QueryContext context = TestingStatements.context(TestingStatements.ADMIN, "");

  @BeforeEach
  void createTable() {
    catalog.initialize("test", Map.of());
    catalog.createNamespace(Namespace.of("default"));
    catalog.createTable(
        NAME, new Schema(Types.NestedField.optional(1, "id", Types.LongType.get())));
  }

  private static boolean append(Table pinned) {
    pinned.newFastAppend().commit();
    return true;
  }

  @Test
  void shouldNotLetABusyProcessStarveASlowWriter() throws Exception {
    Semaphore commits = new Semaphore(0);
    AtomicBoolean done = new AtomicBoolean();
    try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
      Future<?> busy =
          threads.submit(
              () -> {
                CommitLoop loop = new CommitLoop(100);
                while (!done.get()) {
                  loop.commit(catalog.loadTable(NAME), context, CommitLoopTest::append);
                  commits.release();
                }
                return null;
              });
      try {
        commits.acquire();
        // The slow writer loses every attempt during which the busy process keeps committing.
        new CommitLoop(10)
            .commit(
                catalog.loadTable(NAME),
                context,
                pinned -> {
                  commits.drainPermits();
                  var unused = commits.tryAcquire(2, 500, TimeUnit.MILLISECONDS);
                  return append(pinned);
                });
      } finally {
        done.set(true);
      }
      busy.get();
    }

    assertThat(catalog.loadTable(NAME).properties()).doesNotContainKey(CommitPriority.PROPERTY);
  }

  @Test
  void shouldRemoveTheClaimOfAProcessThatWasKilled() throws Exception {
    catalog.loadTable(NAME).updateProperties().set(CommitPriority.PROPERTY, "gone/1").commit();

    new CommitLoop(1).commit(catalog.loadTable(NAME), context, CommitLoopTest::append);

    assertThat(catalog.loadTable(NAME).properties()).doesNotContainKey(CommitPriority.PROPERTY);
    assertThat(catalog.loadTable(NAME).snapshots()).hasSize(1);
  }
}
