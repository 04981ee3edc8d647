package dev.weir.contracts.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalFilesTest {
  @TempDir Path root;
  private final SkippedFiles skipped = new SkippedFiles();

  @BeforeEach
  void createFiles() throws IOException {
    create("b.csv", "a.csv", "_old.csv", "_SUCCESS", "x/c.csv.gz", "x/y/d.csv", "_k=1/e.csv");
    create(".git/f.csv", "[x]/g.csv");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x | x/c.csv.gz x/y/d.csv",
        "*.csv | a.csv b.csv",
        "?.csv | a.csv b.csv",
        "[!a].csv | b.csv",
        "{b,zz}.c[r-t]v | b.csv",
        "_*.csv | _old.csv",
        "**/*.csv | [x]/g.csv _k=1/e.csv a.csv b.csv x/y/d.csv",
        "x/**/d.* | x/y/d.csv",
        "x/* | x/c.csv.gz x/y/d.csv",
        "x/*/ | x/y/d.csv",
        "[x] | [x]/g.csv"
      })
  void shouldSelectFilesInByteOrder(String source, String files) {
    assertThat(expand(source)).containsExactly(files.split(" "));
  }

  @Test
  void shouldReportTheFilesThatItSkips() {
    assertThat(expand("b.csv", "_SUCCESS", "*.csv")).containsExactly("b.csv", "a.csv");
    assertThat(skipped.notes().toString()).contains("_SUCCESS", "_old.csv", "loaded once");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "*.json | No data file matches",
        "none/*.csv | No data file matches",
        "none.csv | does not exist",
        "[a.csv | not a valid glob",
        "{a,b.csv | not a valid glob",
        "delta/*.parquet | Delta Lake",
        "dangling | does not exist",
        "loop | points to one of its parent"
      })
  void shouldRejectASourceThatCannotBeLoadedCompletely(String source, String message)
      throws IOException {
    create("delta/1.parquet", "delta/_delta_log/0.json", "dangling/a.csv", "loop/a.csv");
    Files.createSymbolicLink(root.resolve("dangling/b.csv"), root.resolve("gone.csv"));
    Files.createSymbolicLink(root.resolve("loop/again"), root.resolve("loop"));

    assertThatThrownBy(() -> expand(source))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining(message);
  }

  private List<String> expand(String... sources) {
    return LocalFiles.expand(Stream.of(sources).map(name -> root + "/" + name).toList(), skipped)
        .stream()
        .map(file -> root.relativize(file).toString())
        .toList();
  }

  private void create(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(root.resolve(name).getParent());
      Files.writeString(root.resolve(name), "id\n1\n");
    }
  }
}
