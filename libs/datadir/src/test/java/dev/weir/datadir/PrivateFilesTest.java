package dev.weir.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.datadir.backup.BackupLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {
  private static final String OPEN = "rwxr-xr-x";
  private static final String PRIVATE = "rwx------";

  @TempDir Path temp;

  private Path open(String name) throws IOException {
    return Files.setPosixFilePermissions(
        Files.createDirectories(temp.resolve(name)), PosixFilePermissions.fromString(OPEN));
  }

  private String mode(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(temp.resolve(name)));
  }

  @Test
  void shouldCloseNewAndExistingDataDirectories() throws IOException {
    DataDirectory folder = DataDirectory.at(temp.resolve("data"));
    folder.prepare();
    assertThat(mode("data")).isEqualTo(PRIVATE);

    open("data");
    Files.createSymbolicLink(folder.objects(), open("disk"));
    folder.prepare();

    assertThat(mode("data")).isEqualTo(PRIVATE);
    assertThat(mode("disk")).isEqualTo(PRIVATE);
    assertThat(folder.makePrivate()).isEmpty();
  }

  @Test
  void shouldCloseBackupsButNoUnrelatedDirectory() throws IOException {
    open("shared/photos");
    open("shared/files");
    Path shared = open("shared");

    assertThatThrownBy(DataDirectory.at(shared)::prepare).hasMessageContaining("not empty");
    BackupLocation.open(shared.toString(), Map.of(), true).close();
    BackupLocation.open(open("empty").toString(), Map.of(), true).close();

    assertThat(mode("shared")).isEqualTo(OPEN);
    assertThat(mode("shared/photos")).isEqualTo(OPEN);
    assertThat(mode("shared/files")).isEqualTo(PRIVATE);
    assertThat(mode("empty")).isEqualTo(PRIVATE);
  }
}
