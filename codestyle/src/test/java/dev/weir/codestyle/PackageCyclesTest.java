package dev.weir.codestyle;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the main class files of every module for package cycles. */
class PackageCyclesTest {
  private static final Path ROOT = Path.of(System.getProperty("weir.root"));
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

  @Test
  void shouldHaveNoPackageCycles() throws IOException {
    JavaClasses classes = new ClassFileImporter().importPaths(classFolders(ROOT));

    slices()
        .matching("dev.weir.(**)")
        .should()
        .beFreeOfCycles()
        .because(
            "packages in a cycle can only be understood and changed together. Move one of the"
                + " classes named below to the package that it is about, or an interface to the"
                + " package that calls it")
        .check(classes);
  }

  private static List<Path> classFolders(Path module) throws IOException {
    List<Path> folders = new ArrayList<>();
    if (Files.isDirectory(module.resolve("src/main"))) {
      folders.add(module.resolve("target/classes"));
    }
    Matcher children = MODULE.matcher(Files.readString(module.resolve("pom.xml")));
    while (children.find()) {
      folders.addAll(classFolders(module.resolve(children.group(1))));
    }
    return folders;
  }
}
