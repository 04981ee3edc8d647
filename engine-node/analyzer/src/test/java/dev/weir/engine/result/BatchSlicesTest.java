package dev.weir.engine.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.vector.VectorLoader;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.VectorUnloader;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.types.pojo.Schema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchSlicesTest {
  private static final String OTHER_TYPES =
      "NULL, [NULL], i % 3 = 0, [i, 1]::INT[2], []::VARCHAR[], []::INT[][], MAP {}::MAP(TEXT, INT),"
          + " row(i, NULL), 'b'::ENUM('a', 'b'), i::HUGEINT, to_days(i::INT), nullif(i, 5)";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s",
        "[[s]]",
        "{'a': s}",
        "MAP {1: s}",
        "[s]::VARCHAR[1]",
        "s::UNION(n INT, s VARCHAR)",
        "[s::UNION(n INT, s VARCHAR)]"
      })
  void shouldSliceByTheActualSizeOfTheRows(String value) throws Exception {
    // Given three large rows next to each other
    String sql =
        "SELECT %s, %s FROM (SELECT i, repeat('x', if(i IN (3, 4, 5), 30000, 1)) AS s FROM range(20) r(i))"
            .formatted(OTHER_TYPES, value);
    List<Integer> rows = new ArrayList<>();

    // When
    try (TestingDuck duck = new TestingDuck()) {
      String sliced = json(duck, sql, 20_000, rows);

      // Then
      assertThat(rows).containsExactly(3, 1, 1, 1, 14);
      assertThat(sliced).isEqualTo(json(duck, sql, Long.MAX_VALUE, rows));
    }
  }

  private static String json(TestingDuck duck, String sql, long sliceBytes, List<Integer> rows)
      throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    JsonRowWriter json = new JsonRowWriter(bytes);
    duck.drain(
        sql,
        new BatchSink() {
          @Override
          public void start(Schema schema) {}

          @Override
          public void batch(VectorSchemaRoot batch) throws IOException {
            BatchSlices.send(batch, sliceBytes, slice -> receive(batch.getSchema(), slice));
          }

          private void receive(Schema schema, VectorSchemaRoot slice) throws IOException {
            rows.add(slice.getRowCount());
            try (VectorSchemaRoot received = VectorSchemaRoot.create(schema, duck.allocator());
                ArrowRecordBatch buffers = new VectorUnloader(slice).getRecordBatch()) {
              new VectorLoader(received).load(buffers);
              json.write(received, 0, received.getRowCount());
            }
          }
        });
    json.end();
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
