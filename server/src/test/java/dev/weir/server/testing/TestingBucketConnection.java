package dev.weir.server.testing;

import dev.weir.sql.SqlText;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.s3.TestingForeignBucket;
import dev.weir.storage.s3.TestingS3Server;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** A prefix of a {@link TestingForeignBucket} with text files, on a server of its own. */
public final class TestingBucketConnection implements AutoCloseable {
  private static final String PREFIX = "files";

  private final TestingS3Server server = TestingS3Server.start();
  private final TestingForeignBucket bucket = TestingForeignBucket.create(server);

  /** Starts the server, and writes its keys to the directory of Weir's secrets. */
  public TestingBucketConnection(Path secrets) throws Exception {
    TestingForeignBucket.writeSecret(secrets.resolve(PREFIX));
  }

  public String createSql(String name, boolean readOnly) {
    String settings =
        bucket.bucketSettings(PREFIX).put("readOnly", readOnly).put("secret", PREFIX).toString();
    return "CREATE CONNECTION " + name + " AS " + SqlText.string(settings);
  }

  /** Lists the whole bucket. */
  public List<ObjectInfo> list() throws IOException {
    return bucket.store().list("", "", 1_000);
  }

  public String locationOf(String key) {
    return bucket.store().locationOf(PREFIX + "/" + key);
  }

  public void put(String key, String content) {
    bucket.put(PREFIX + "/" + key, content.getBytes(StandardCharsets.UTF_8));
  }

  public String read(String key) throws IOException {
    try (InputStream content = bucket.store().open(PREFIX + "/" + key, 0)) {
      return new String(content.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() throws Exception {
    bucket.close();
    server.close();
  }
}
