package dev.weir.engine.acceleration.hot;

import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the hot tier tests against an S3 bucket. */
@Tag("long")
class HotTierS3IT extends HotTierIT {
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
  TestingIcebergWarehouse warehouse(Path root) throws IOException {
    return new TestingIcebergWarehouse(root, bucket.store());
  }
}
