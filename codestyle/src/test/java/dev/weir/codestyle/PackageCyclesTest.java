package dev.weir.codestyle;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the main class files of every module for package cycles. */
class PackageCyclesTest {
  private static final Path ROOT = Path.of(System.getProperty("weir.root"));
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

  @Test
  void shouldHaveNoPackageCycles() throws IOException {
    JavaClasses classes = new ClassFileImporter().importPaths(classFolders());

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

  private static List<Path> classFolders() throws IOException {
    return MODULE
        .matcher(Files.readString(ROOT.resolve("pom.xml")))
        .results()
        .map(module -> ROOT.resolve(module.group(1)).resolve("target/classes"))
        .filter(Files::isDirectory)
        .toList();
  }
}
