package dev.weir.engine.write.dml;

import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.write.TestingStatements;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the UPDATE and DELETE tests against an S3 bucket. */
class RowChangesS3IT extends RowChangeExecutorIT {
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
