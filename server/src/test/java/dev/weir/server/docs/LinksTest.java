package dev.weir.server.docs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the links in all Markdown files, and the paths of pages that any other file mentions. */
class LinksTest {
  private static final Path ROOT = repositoryRoot();
  private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern INLINE_CODE = Pattern.compile("`[^`\\n]+`");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)[^)]*\\)");
  private static final Pattern URL = Pattern.compile("[a-z]+:.*");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+)$");

  /**
   * Matches the path of a documentation page relative to the repository root, except where the path
   * is part of a URL.
   */
  private static final Pattern MENTION =
      Pattern.compile("(?<![\\w/.-])(?:\\.\\./)*(docs/[\\w/.-]+\\.md(?:#[\\w-]+)?)");

  @Test
  void shouldHaveNoBrokenLinks() throws Exception {
    List<Path> pages = files().stream().filter(LinksTest::isMarkdown).toList();
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      brokenLinks(page).forEach(link -> broken.add(ROOT.relativize(page) + " → " + link));
    }

    assertThat(pages).contains(ROOT.resolve("README.md"), ROOT.resolve("web/ui/README.md"));
    assertThat(broken).isEmpty();
  }

  @Test
  void shouldMentionOnlyExistingPages() throws Exception {
    List<String> broken = new ArrayList<>();
    for (Path file : files()) {
      brokenMentions(ROOT, file).forEach(path -> broken.add(ROOT.relativize(file) + " → " + path));
    }

    assertThat(broken).isEmpty();
  }

  @Test
  void shouldDetectBrokenLinks(@TempDir Path directory) throws IOException {
    Files.writeString(
        directory.resolve("other.md"), "# Limits\n## `SHOW USAGE`, by day\n## Limits\n");
    Path page =
        Files.writeString(
            directory.resolve("page.md"),
            """
            # Title
            [a](other.md) [b](other.md#show-usage-by-day) [c](other.md#limits-1) [d](#title)
            [e](https://example.com/none.md) `[f](none.md)`
            [g](missing.md) [h](other.md#limits-2) [i](#comment)
            ```sh
            # Comment
            [j](none.md)
            ```
            """);

    assertThat(brokenLinks(page)).containsExactly("missing.md", "other.md#limits-2", "#comment");
  }

  @Test
  void shouldDetectBrokenMentions(@TempDir Path root) throws IOException {
    Files.writeString(Files.createDirectory(root.resolve("docs")).resolve("a.md"), "# Title\n");
    // Build the paths at run time. This source file is checked too, and literal paths would count
    // as broken links.
    String text =
        "%1$s/a.md#title. ../%1$s/b.md, %1$s/a.md#none https://example.com/%1$s/c.md"
            .formatted("docs");
    Path script = Files.writeString(root.resolve("script"), text);

    assertThat(brokenMentions(root, script))
        .map(path -> path.substring("docs/".length()))
        .containsExactly("b.md", "a.md#none");
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    Matcher links = LINK.matcher(INLINE_CODE.matcher(prose(page)).replaceAll(""));
    while (links.find()) {
      String link = links.group(1);
      String target = link.startsWith("#") ? page.getFileName() + link : link;
      if (!URL.matcher(link).matches() && !exists(page.getParent(), target)) {
        broken.add(link);
      }
    }
    return broken;
  }

  private static List<String> brokenMentions(Path root, Path file) throws IOException {
    List<String> broken = new ArrayList<>();
    // This charset decodes any bytes, including those of binary files.
    String text = Files.readString(file, ISO_8859_1);
    if (text.contains("docs/")) {
      Matcher mentions = MENTION.matcher(text);
      while (mentions.find()) {
        if (!exists(root, mentions.group(1))) {
          broken.add(mentions.group(1));
        }
      }
    }
    return broken;
  }

  private static boolean exists(Path directory, String target) throws IOException {
    String[] pathAndAnchor = target.split("#", 2);
    Path file = directory.resolve(pathAndAnchor[0]);
    return Files.exists(file)
        && (pathAndAnchor.length == 1
            || !isMarkdown(file)
            || anchors(file).contains(pathAndAnchor[1]));
  }

  /** Returns the anchors that GitHub derives from a page's headings. */
  private static List<String> anchors(Path page) throws IOException {
    List<String> anchors = new ArrayList<>();
    Map<String, Integer> occurrences = new HashMap<>();
    Matcher headings = HEADING.matcher(prose(page));
    while (headings.find()) {
      String anchor =
          headings
              .group(1)
              .strip()
              .toLowerCase(Locale.ROOT)
              .replaceAll("[^\\p{L}\\p{N}_ -]", "")
              .replace(' ', '-');
      int earlier = occurrences.merge(anchor, 1, Integer::sum) - 1;
      anchors.add(earlier == 0 ? anchor : anchor + "-" + earlier);
    }
    return anchors;
  }

  private static String prose(Path page) throws IOException {
    return FENCED_CODE.matcher(Files.readString(page)).replaceAll("");
  }

  private static boolean isMarkdown(Path file) {
    return file.toString().endsWith(".md");
  }

  /** Lists the files that Git does not ignore, which excludes build output and dependencies. */
  private static List<Path> files() throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
            .directory(ROOT.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertThat(git.waitFor()).as(output).isZero();
    return Arrays.stream(output.split("\0", -1))
        .map(ROOT::resolve)
        .filter(Files::isRegularFile)
        .toList();
  }

  private static Path repositoryRoot() {
    Path directory = Path.of("").toAbsolutePath();
    while (!Files.exists(directory.resolve("weir"))) {
      directory = directory.getParent();
    }
    return directory;
  }
}
