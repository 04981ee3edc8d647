package dev.weir.server.app;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.sql.SqlText;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Creates and observes the Streams of a standalone node. */
record TestingStreams(TestingLocal node) {
  private static final AtomicLong FILE_SECONDS =
      new AtomicLong(Instant.now().minusSeconds(3_600).getEpochSecond());

  static String createSql(String name, String settings) {
    return "CREATE OR REPLACE STREAM " + name + " AS " + SqlText.string(settings);
  }

  /** Returns the settings that load the prefix {@code name} into the table {@code name}. */
  static String bucket(String name, String bucketFields, String fields) {
    return "{\"bucket\": {\"prefix\": \"%s\", \"table\": \"%s\", \"pollIntervalSeconds\": 1%s}%s}"
        .formatted(name, name, bucketFields, fields);
  }

  void create(String name, String settings) {
    node.run(createSql(name, settings));
  }

  /** Writes an object that is old enough to be loaded at once, and newer than earlier ones. */
  void put(String key, String content) throws IOException {
    var store = node.node().store();
    var unused = store.put(key, content.getBytes(StandardCharsets.UTF_8), PutCondition.NONE);
    Files.setLastModifiedTime(
        store.localPath(key).orElseThrow(),
        FileTime.from(Instant.ofEpochSecond(FILE_SECONDS.incrementAndGet())));
  }

  /** Returns the row of SHOW STREAMS by column name; empty if the Stream does not exist. */
  JsonNode show(String name) {
    QueryHandle result =
        node.node()
            .engine()
            .gateway()
            .run(TestingQueryRunner.request("SHOW STREAMS LIKE '" + name + "'"));
    JsonNode row = TestingApi.json(TestingQueryRunner.json(result)).path(0);
    ObjectNode named = TestingApi.JSON.createObjectNode();
    for (int i = 0; i < row.size(); i++) {
      named.set(result.status().columns().get(i).name(), row.get(i));
    }
    return named;
  }

  JsonNode await(String name, Predicate<JsonNode> condition) {
    JsonNode[] last = new JsonNode[1];
    try {
      TestingAccess.await(name, () -> condition.test(last[0] = show(name)));
    } catch (AssertionError timeout) {
      throw new AssertionError("the stream stayed at " + last[0], timeout);
    }
    return last[0];
  }

  /** Waits until a column contains the text. */
  JsonNode await(String name, String column, String text) {
    return await(name, row -> row.path(column).asText().contains(text));
  }

  void awaitRows(String name, String sql, String rows) {
    await(name, row -> node.rows(sql).equals(rows));
  }
}
