package dev.weir.engine.write.maintenance;

import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the compaction tests against an S3 bucket. */
@Tag("long")
class CompactionS3IT extends CompactionIT {
  private static TestingBucket bucket;

  @BeforeAll
  static void startBucket() throws Exception {
    bucket = TestingBucket.start();
  }

  @AfterAll
  static void stopBucket() throws Exception {
    bucket.close();
  }

  @Override
  TestingNode open(Path folder) throws Exception {
    return TestingNode.withStatements(
        folder, new TestingIcebergWarehouse(folder, bucket.store()), config -> config);
  }
}
