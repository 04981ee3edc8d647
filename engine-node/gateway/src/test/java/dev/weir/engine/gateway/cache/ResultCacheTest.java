package dev.weir.engine.gateway.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.StoredResult;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResultCacheTest {
  @Test
  void shouldRetainOnlyTheLatestResultsOfEachRequestAndPolicy() {
    ResultCache cache = new ResultCache(() -> 1 << 20, 1 << 20, null);
    // The letter is the policy, and the digit is the table's version.
    List<ResultKey> keys =
        Stream.of("a1", "b1", "b2", "b3", "b4", "b5")
            .map(
                read -> new ResultKey("q", List.of(), List.of(), read, read.substring(0, 1), "", 0))
            .toList();

    keys.forEach(key -> cache.put(key, new TestingResult(List.of(), 0, 0, false), null));

    assertThat(keys).filteredOn(key -> cache.find(key) == null).containsExactly(keys.get(1));
  }

  private record TestingResult(
      List<ResultColumn> columns, long rowCount, long bytes, boolean truncated)
      implements StoredResult {
    @Override
    public StoredResult retain() {
      return this;
    }

    @Override
    public void writeJsonRows(long offset, int rowsMax, OutputStream out) {}

    @Override
    public void writeArrow(OutputStream out) {}

    @Override
    public void replay(BatchSink sink) {}

    @Override
    public void close() {}
  }
}
