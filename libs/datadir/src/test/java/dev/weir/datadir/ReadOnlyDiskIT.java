package dev.weir.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.TestingDisk;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a data directory on a read-only disk, which only root can mount. */
class ReadOnlyDiskIT {
  @TempDir Path temp;

  @Test
  void shouldRejectAnUnwritableDirectory() throws Exception {
    try (TestingDisk disk = TestingDisk.mount(temp.resolve("disk"), 1 << 20)) {
      DataDirectory used = DataDirectory.at(disk.folder().resolve("used"));
      used.prepare();
      disk.makeReadOnly();

      for (DataDirectory folder : List.of(used, DataDirectory.at(disk.folder().resolve("new")))) {
        assertThatThrownBy(folder::prepare)
            .isInstanceOfSatisfying(
                WeirException.class,
                e -> {
                  assertThat(e.code()).isEqualTo(ErrorCode.DATA_FOLDER_UNUSABLE);
                  assertThat(e.hint()).contains("--data");
                });
      }
    }
  }
}
