package dev.weir.engine.execution.duckdb;

import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Runs {@link DeletedRowsIT} on an engine that streams every table. */
@Tag("long")
class DeletedRowsStreamedIT extends DeletedRowsIT {
  private TestingBucket bucket;

  @Override
  TestingEngine engine(Path root) throws Exception {
    bucket = TestingBucket.start();
    return TestingEngine.streaming(root, new TestingIcebergWarehouse(root, bucket.store()));
  }

  @AfterAll
  void stopBucket() throws Exception {
    bucket.close();
  }
}
