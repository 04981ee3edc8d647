package dev.weir.report.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnicodeTextTest {
  private static final ChartRenderer RENDERER = new ChartRenderer();
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Renders a bar chart and a table of the labels. */
  private static List<Page> render(String title, List<String> labels) throws IOException {
    String rows = JSON.writeValueAsString(labels.stream().map(one -> List.of(one, 1)).toList());
    return RENDERER.renderPages(
        """
        {"title": %s, "note": "", "flow": true, "paged": true,
         "spec": {"layout": [], "charts": [
           {"name": "bars", "type": "Bar", "encoding": {"x": "label", "y": ["n"]}},
           {"name": "rows", "type": "Table"}]},
         "answers": {"bars": %2$s, "rows": %2$s}}"""
            .formatted(
                JSON.writeValueAsString(title),
                """
                {"columns": [{"name": "label", "type": "VARCHAR"}, {"name": "n", "type": "INTEGER"}],
                 "rows": %s}"""
                    .formatted(rows)));
  }

  private static String text(byte[] pdf) throws IOException {
    try (PDDocument document = Loader.loadPDF(pdf)) {
      return new PDFTextStripper().getText(document);
    }
  }

  @Test
  void shouldRenderAndFindTextInManyScripts() throws IOException {
    List<String> labels =
        List.of(
            "日本の大学", "臺灣 & 广州", "부산", "🚚 van", "ภูเก็ต", "שלום", "مرحبا", "हिन्दी", "👩‍🔬❤️🇳🇿");

    List<Page> pages = render("月報 🎉", labels);
    byte[] pdf = RENDERER.pdf(pages, "月報 🎉");

    assertThat(pages.getFirst().svg()).contains(">月報 🎉<", ">🚚 van<");
    assertThat(text(pdf)).contains("月報 🎉").contains(labels.subList(0, 7));
    Files.write(Path.of("target/scripts.pdf"), pdf); // for visual inspection
  }

  /** Detects missing glyphs, which render as the same box or as nothing for every character. */
  @ParameterizedTest
  @CsvSource({"働, 畑", "한, 글", "😀, 🚀", "ก, ข", "ব, ক", "Ⴀ, ა", "ሀ, ሁ"})
  void shouldRenderDifferentCharactersDifferently(String one, String other) {
    assertThat(Arrays.equals(png(one), png(other))).isFalse();
  }

  @Test
  void shouldNotLetAnEmojiOverwriteTheCharactersBeforeIt() throws IOException {
    // Compare the 72 image pixels that the text covers: three characters, each 12 CSS pixels wide,
    // rendered at twice that size.
    int[] plain = pixels("警報機", 72);

    assertThat(pixels("警報機 🚀", 72)).isEqualTo(plain);
    assertThat(Arrays.stream(plain).distinct().count()).as("antialiased").isGreaterThan(10);
  }

  private static int[] pixels(String text, int width) throws IOException {
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(png(text)));
    return image.getRGB(0, 0, width, image.getHeight(), null, 0, width);
  }

  private static byte[] png(String text) {
    String svg =
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="90" height="20"><text x="2" y="15" \
        style="font-size:12px;font-family:Inter;">%s</text></svg>""";
    return RENDERER.png(new Page(90, 20, svg.formatted(text), List.of(), List.of()));
  }

  @Test
  void shouldShowTheCodesOfControlCharacters() throws IOException {
    List<Page> pages = render("a\u0007b", List.of("nul\0end", "esc\u001b"));

    assertThat(text(RENDERER.pdf(pages, "a\u0007b")))
        .contains("a[U+0007]b", "nul[U+0000]end", "esc[U+001B]");
  }

  @Test
  void shouldRenderRandomCodePoints() throws IOException {
    Random random = new Random(36);
    List<String> labels =
        Stream.of(0x100, 0x3000, 0x3000, 0x10000, 0x10000, 0x20000, 0x110000)
            .map(
                bound ->
                    random
                        .ints(60, 0, bound)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()))
            .toList();

    List<Page> pages = render(labels.get(3), labels);

    assertThat(pages.getFirst().svg()).doesNotContain("could not be rendered");
    assertThat(text(RENDERER.pdf(pages, "random"))).contains("Label");
  }
}
