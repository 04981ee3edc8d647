package dev.weir.web.search;

import static dev.weir.web.search.SearchIndexContractTest.entry;
import static dev.weir.web.search.SearchIndexContractTest.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.TestingDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the index on a small disk, which only root can mount. */
class LuceneFullDiskIT {
  @Test
  void shouldRecoverFromAFullDisk(@TempDir Path scratch) throws IOException {
    try (TestingDisk disk = TestingDisk.mount(scratch.resolve("disk"), 10 << 20);
        SearchIndex small = LuceneIndex.open(disk.folder())) {
      // Given
      List<SearchObject> objects = List.of(object("a", "1", entry("a", "Delay", "")));
      small.write("other", objects);
      disk.leaveFree(0);

      // When
      for (int again = 0; again < 2; again++) {
        assertThat(small.stamps("tenant")).isEmpty();
        assertThat(
                catchThrowableOfType(WeirException.class, () -> small.write("tenant", objects))
                    .code())
            .isEqualTo(ErrorCode.DISK_FULL);
      }
      disk.leaveFree(10 << 20);

      // Then
      assertThat(small.stamps("tenant")).isEmpty();
      small.write("tenant", objects);
      assertThat(small.find("tenant", "", "delay", UnaryOperator.identity())).hasSize(1);
      // A search that was synchronized before the failure must not report that nothing matches.
      assertThat(
              catchThrowableOfType(
                      WeirException.class,
                      () -> small.find("other", "", "delay", UnaryOperator.identity()))
                  .code())
          .isEqualTo(ErrorCode.UNAVAILABLE);
      assertThat(small.stamps("other")).isEmpty();
      small.write("other", objects);
      assertThat(small.find("other", "", "delay", UnaryOperator.identity())).hasSize(1);
    }
  }
}
