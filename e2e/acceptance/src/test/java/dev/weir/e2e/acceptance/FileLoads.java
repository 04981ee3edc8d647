package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

/** The acceptance step that loads several files at once. */
final class FileLoads {
  private FileLoads() {}

  static void loadSeveralFiles(AcceptanceSuite suite) throws Exception {
    Path first = Files.writeString(suite.folder.resolve("week1.csv"), "id,kg\n1,10\n2,20\n");
    Path second = Files.writeString(suite.folder.resolve("week2.csv"), "kg,id\n2.5,3\n");

    String output =
        suite.cli(
            "load",
            "weeks",
            first.toString(),
            second.toString(),
            "--primary-key",
            "id",
            "--if-exists",
            "replace",
            "--load-id",
            "weeks");

    assertThat(output).contains("2 files: 3 rows");
    assertThat(suite.admin.sql("SELECT sum(kg) FROM weeks")).hasToString("[[32.5]]");
    suite.cli("sql", "DROP TABLE weeks");
  }
}
