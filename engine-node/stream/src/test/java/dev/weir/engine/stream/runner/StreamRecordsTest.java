package dev.weir.engine.stream.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.stream.bucket.BucketCopy;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.stream.source.BucketSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StreamRecordsTest {
  @Test
  void shouldMigrateTheRemovedOptionsOfAStoredStream() {
    String stored =
        """
        {"name": "orders", "tenant": "default", "owner": "admin", "revision": 3, "retired": [],
         "current": {"id": "a1", "installation": "b2", "settings": {"suspend": false,
           "bucket": {"prefix": "in/", "table": "orders",
             "options": {"rejects": "fail", "KEY_COLUMN": "id", "delim": ";"}}}}}""";

    StreamDefinition stream =
        StreamRecords.readDefinition(new MetaRecords.Entry("orders", stored, 1));

    BucketSettings bucket = stream.latest().settings().bucket();
    assertThat(bucket.options())
        .isEqualTo(Map.of("onError", "fail", "generateKey", "id", "delim", ";"));
    BucketCopy.check(bucket);
    assertThat(stream.revision()).isEqualTo(3);
    assertThat(stream.latest().id()).isEqualTo("a1");
  }
}
