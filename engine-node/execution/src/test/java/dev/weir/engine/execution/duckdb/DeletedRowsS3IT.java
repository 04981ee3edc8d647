package dev.weir.engine.execution.duckdb;

import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Runs {@link DeletedRowsIT} against an S3 bucket. */
@Tag("long")
class DeletedRowsS3IT extends DeletedRowsIT {
  private TestingBucket bucket;

  @Override
  TestingIcebergWarehouse warehouse(Path root) throws Exception {
    bucket = TestingBucket.start();
    return new TestingIcebergWarehouse(root, bucket.store());
  }

  @AfterAll
  void stopBucket() throws Exception {
    bucket.close();
  }
}
