package dev.weir.engine.load;

import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.write.TestingStatements;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the load tests against an S3 bucket. */
class LoadS3IT extends LoadIT {
  private static TestingBucket bucket;

  @BeforeAll
  static void start() throws Exception {
    bucket = TestingBucket.start();
  }

  @AfterAll
  static void stop() throws Exception {
    bucket.close();
  }

  @Override
  TestingStatements connect(Path root) throws IOException {
    return new TestingStatements(root, bucket.engine(root), config -> config);
  }
}
