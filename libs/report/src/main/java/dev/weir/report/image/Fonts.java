package dev.weir.report.image;

import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.GraphicsEnvironment;
import java.awt.font.FontRenderContext;
import java.awt.font.TextAttribute;
import java.awt.font.TextLayout;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.AttributedString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The fonts used to render charts. They are bundled so that output is identical on every machine,
 * including containers without fonts. Thread-safe.
 */
final class Fonts {
  private static final String REGULAR = "Inter_400Regular.ttf";
  private static final String SEMI_BOLD = "Inter_600SemiBold.ttf";
  private static final String CONFIGURATION = "sun.awt.fontconfig";
  private static final FontRenderContext EXACT = new FontRenderContext(null, true, true);

  /**
   * Fallback fonts for characters that Inter lacks, in order of preference. {@code web/ui/build.sh}
   * copies them. Noto Sans SC also covers kana and the Han characters of Japanese and Traditional
   * Chinese.
   */
  private static final List<String> FALLBACKS =
      List.of(
          "NotoEmoji",
          "NotoSansArabic",
          "NotoSansHebrew",
          "NotoSansThai",
          "NotoSansDevanagari",
          "NotoSansBengali",
          "NotoSansTamil",
          "NotoSansGeorgian",
          "NotoSansArmenian",
          "NotoSansSC",
          "NotoSansKR");

  /** The zero-width non-joiner, which Java renders as nothing in every font. */
  private static final String ZERO_WIDTH = "\u200C";

  private static final Pattern GRAPHEME = Pattern.compile("\\X");

  /** Variation selectors are removed because the fonts have only one form of each character. */
  private static final Pattern VARIATION_SELECTORS =
      Pattern.compile("[\\uFE00-\\uFE0F\\x{E0100}-\\x{E01EF}]");

  /** Fallback fonts, loaded on first use: most reports need none, and the largest is 10 MB. */
  private final Map<String, Font> fallbacks = new ConcurrentHashMap<>();

  private final Font regular;
  private final Font semiBold;

  private Fonts(Font regular, Font semiBold) {
    this.regular = regular;
    this.semiBold = semiBold;
  }

  /** Loads the fonts and registers them with AWT. */
  static Fonts load() {
    System.setProperty("java.awt.headless", "true");
    if (System.getProperty(CONFIGURATION) == null) {
      System.setProperty(CONFIGURATION, configuration().toString());
    }
    Font regular = font(REGULAR);
    Font semiBold = font(SEMI_BOLD);
    GraphicsEnvironment graphics = GraphicsEnvironment.getLocalGraphicsEnvironment();
    graphics.registerFont(regular);
    graphics.registerFont(semiBold);
    return new Fonts(regular, semiBold);
  }

  /** Returns the width of the text in pixels. */
  double width(String text, double size, boolean bold) {
    if (!isSimple(text)) {
      return layout(text, size, bold).getAdvance();
    }
    return (bold ? semiBold : regular)
        .deriveFont((float) size)
        .getStringBounds(text, EXACT)
        .getWidth();
  }

  /** Returns whether Inter can render the text without shaping or right-to-left layout. */
  boolean isSimple(String text) {
    return regular.canDisplayUpTo(text) < 0
        && !Font.textRequiresLayout(text.toCharArray(), 0, text.length());
  }

  private record Run(String text, Font font) {}

  /**
   * Lays out text with fallback fonts and the Unicode bidirectional algorithm. A character that no
   * font contains is shown as its code point, such as {@code [U+0007]}.
   */
  TextLayout layout(String text, double size, boolean bold) {
    List<Run> runs = new ArrayList<>();
    Matcher graphemes = GRAPHEME.matcher(VARIATION_SELECTORS.matcher(text).replaceAll(""));
    while (graphemes.find()) {
      String grapheme = graphemes.group();
      find(grapheme)
          .ifPresentOrElse(
              font -> runs.add(new Run(grapheme, font)),
              () -> grapheme.codePoints().forEach(codePoint -> runs.add(run(codePoint))));
    }
    // TextLayout rejects empty text.
    runs.add(new Run(ZERO_WIDTH, regular));
    AttributedString styled =
        new AttributedString(runs.stream().map(Run::text).collect(Collectors.joining()));
    int start = 0;
    for (Run run : runs) {
      Font font =
          run.font().equals(regular)
              ? (bold ? semiBold : regular).deriveFont((float) size)
              : run.font().deriveFont(bold ? Font.BOLD : Font.PLAIN, (float) size);
      styled.addAttribute(TextAttribute.FONT, font, start, start + run.text().length());
      start += run.text().length();
    }
    return new TextLayout(styled.getIterator(), EXACT);
  }

  private Run run(int codePoint) {
    String character = Character.toString(codePoint);
    String substitute =
        Character.getType(codePoint) == Character.FORMAT
            ? ZERO_WIDTH
            : PrintableCharacters.code(codePoint);
    return find(character)
        .map(font -> new Run(character, font))
        .orElseGet(() -> new Run(substitute, regular));
  }

  /** Finds the first font that covers all characters of the text. */
  private Optional<Font> find(String text) {
    if (regular.canDisplayUpTo(text) < 0) {
      return Optional.of(regular);
    }
    for (String name : FALLBACKS) {
      Font font = fallbacks.computeIfAbsent(name, family -> font(family + "_400Regular.ttf"));
      if (font.canDisplayUpTo(text) < 0) {
        return Optional.of(font);
      }
    }
    return Optional.empty();
  }

  /** Opens the TrueType file of the regular font. */
  static InputStream file() {
    return resource(REGULAR);
  }

  static InputStream resource(String name) {
    return Objects.requireNonNull(
        Fonts.class.getResourceAsStream(name), () -> name + " is missing from the build");
  }

  private static Font font(String name) {
    try (InputStream in = resource(name)) {
      return Font.createFont(Font.TRUETYPE_FONT, in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (FontFormatException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Writes a font configuration that maps Java's logical fonts to Inter. Without it, AWT fails to
   * initialize on a machine that has no fonts.
   */
  private static Path configuration() {
    try {
      Path folder = Files.createTempDirectory("weir-fonts");
      Path font = folder.resolve(REGULAR);
      try (InputStream in = resource(REGULAR)) {
        Files.copy(in, font);
      }
      StringBuilder text = new StringBuilder("version=1\nsequence.allfonts=latin-1\n");
      for (String family :
          new String[] {"dialog", "dialoginput", "serif", "sansserif", "monospaced"}) {
        for (String style : new String[] {"plain", "bold", "italic", "bolditalic"}) {
          text.append(family).append('.').append(style).append(".latin-1=Inter\n");
        }
      }
      text.append("filename.Inter=").append(font).append('\n');
      Path file = Files.writeString(folder.resolve("fontconfig.properties"), text);
      file.toFile().deleteOnExit();
      font.toFile().deleteOnExit();
      folder.toFile().deleteOnExit();
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
