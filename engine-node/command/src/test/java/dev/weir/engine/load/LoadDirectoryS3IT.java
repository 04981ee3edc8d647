package dev.weir.engine.load;

import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.write.TestingStatements;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the directory load tests against an S3 bucket. */
@Tag("long")
class LoadDirectoryS3IT extends LoadDirectoryIT {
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
