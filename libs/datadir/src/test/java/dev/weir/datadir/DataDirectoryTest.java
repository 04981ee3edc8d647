package dev.weir.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir Path temp;

  @Test
  void shouldInitializeANewDirectoryAndAcceptItAgain() throws Exception {
    // Users often add secrets before the first start.
    DataDirectory folder = DataDirectory.at(temp.resolve("data"));
    Files.createDirectories(folder.root().resolve("secrets/mail"));

    folder.prepare();
    folder.prepare();

    assertThat(folder.root().resolve("VERSION")).hasContent("weir-data 1");
  }

  @Test
  void shouldRejectADirectoryWithUnrelatedFiles() throws Exception {
    Files.writeString(temp.resolve("letter.txt"), "dear");

    assertThatThrownBy(() -> DataDirectory.at(temp).prepare())
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.DATA_FOLDER_UNUSABLE);
              assertThat(e.hint()).contains("--data");
            });
    assertThat(temp.resolve("VERSION")).doesNotExist();
  }

  @Test
  void shouldNameBothFormatsWhenAnotherVersionWroteTheDirectory() throws Exception {
    Files.writeString(temp.resolve("VERSION"), "weir-data 99\n");

    assertThatThrownBy(() -> DataDirectory.at(temp).prepare())
        .hasMessageContaining("format 99")
        .hasMessageContaining("format 1");
  }

  @Test
  void shouldGiveAHintForADirectoryOfAnOlderVersion() throws Exception {
    Files.writeString(temp.resolve("VERSION"), "weir-data 0\n");

    assertThatThrownBy(() -> DataDirectory.at(temp).prepare())
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.DATA_FOLDER_UNUSABLE);
              assertThat(e.hint()).contains("older", "Export");
            });
  }

  @Test
  void shouldRejectAFileInPlaceOfTheDirectory() throws Exception {
    Path file = Files.writeString(temp.resolve("file"), "");

    assertThatThrownBy(() -> DataDirectory.at(file).prepare())
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.DATA_FOLDER_UNUSABLE));
  }

  @Test
  void shouldCreateOneTokenThatOnlyItsOwnerCanRead() throws Exception {
    DataDirectory folder = DataDirectory.at(temp.resolve("data"));
    folder.prepare();

    String token = folder.ensureAdminToken();

    assertThat(token).startsWith("weir_").hasSizeGreaterThan(40);
    assertThat(folder.ensureAdminToken()).isEqualTo(token);
    assertThat(folder.adminToken()).contains(token);
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(folder.root().resolve("admin.token"))))
        .isEqualTo("rw-------");
  }

  @Test
  void shouldNameTheLockHolderWhenTheDirectoryIsInUse() throws Exception {
    DataDirectory folder = DataDirectory.at(temp.resolve("data"));
    folder.prepare();
    try (DataDirectoryLock held = DataDirectoryLock.acquire(folder)) {
      new ProcessRecord(ProcessHandle.current().pid(), 7400, 7410, 0, null, null).write(folder);

      assertThatThrownBy(() -> DataDirectoryLock.acquire(folder))
          .isInstanceOfSatisfying(
              WeirException.class,
              e -> assertThat(e.code()).isEqualTo(ErrorCode.DATA_FOLDER_IN_USE))
          .hasMessageContaining(String.valueOf(ProcessHandle.current().pid()));
    }

    DataDirectoryLock.acquire(folder).close();
  }

  @Test
  void shouldIgnoreTheRecordOfADeadProcess() throws Exception {
    DataDirectory folder = DataDirectory.at(temp.resolve("data"));
    folder.prepare();
    Process dead = new ProcessBuilder("true").start();
    dead.waitFor();

    new ProcessRecord(dead.pid(), 7400, 7410, 0, null, null).write(folder);

    assertThat(ProcessRecord.read(folder)).isEmpty();
  }
}
