package dev.weir.report.image;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.text.Bidi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSInteger;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.font.PDType3Font;
import org.apache.pdfbox.util.Matrix;

/**
 * Writes the invisible text layer that makes a PDF searchable. Not thread-safe.
 *
 * <p>Characters that the Inter font lacks are written in Type 3 fonts with empty glyphs, so that
 * text extraction returns the original character. Embedding a CJK font would break extraction: such
 * a font uses one glyph for both a Han character and its radical, and PDFBox maps that glyph to the
 * radical.
 */
final class InvisibleText {
  /**
   * Maximum number of characters per Type 3 font. The font has one-byte codes, and one block of its
   * ToUnicode map holds at most 100 entries.
   */
  private static final int FONT_CHARACTERS_MAX = 100;

  private static final int UNITS_PER_EM = 1_000;

  private final PDDocument document;
  private final Fonts fonts;
  private final PDFont inter;
  private final List<EmptyFont> emptyFonts = new ArrayList<>();
  private final Map<Integer, EmptyFont> fontOfCharacter = new HashMap<>();

  InvisibleText(PDDocument document, Fonts fonts) throws IOException {
    this.document = document;
    this.fonts = fonts;
    try (InputStream file = Fonts.file()) {
      this.inter = PDType0Font.load(document, file, true);
    }
  }

  /** Writes a line at the current text position. */
  void show(PDPageContentStream content, String line, float size) throws IOException {
    // Replace whitespace with spaces and remove format characters. Java renders them in any font,
    // but PDFBox rejects characters that the font lacks.
    String text = line.replaceAll("[\\s\\p{Zl}\\p{Zp}]", " ").replaceAll("\\p{Cf}", "");
    if (fonts.isSimple(text)) {
      content.setFont(inter, size);
      content.showText(text);
      return;
    }
    for (int codePoint : visualOrder(text).codePoints().toArray()) {
      content.setFont(font(codePoint), size);
      content.showText(Character.toString(codePoint));
    }
  }

  private EmptyFont font(int codePoint) throws IOException {
    EmptyFont font = fontOfCharacter.get(codePoint);
    if (font == null) {
      if (fontOfCharacter.size() % FONT_CHARACTERS_MAX == 0) {
        emptyFonts.add(new EmptyFont());
      }
      font = emptyFonts.getLast();
      font.characters.add(codePoint);
      fontOfCharacter.put(codePoint, font);
    }
    return font;
  }

  /** Reorders text into left-to-right visual order, which PDF readers expect. */
  private static String visualOrder(String text) {
    Bidi bidi = new Bidi(text, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT);
    byte[] levels = new byte[bidi.getRunCount()];
    String[] runs = new String[levels.length];
    for (int i = 0; i < runs.length; i++) {
      StringBuilder run =
          new StringBuilder(text.substring(bidi.getRunStart(i), bidi.getRunLimit(i)));
      levels[i] = (byte) bidi.getRunLevel(i);
      runs[i] = (levels[i] % 2 == 0 ? run : run.reverse()).toString();
    }
    Bidi.reorderVisually(levels, 0, runs, 0, runs.length);
    return String.join("", runs);
  }

  /**
   * Completes the font dictionaries. Must be called after the last line and before the document is
   * saved.
   */
  void finish() throws IOException {
    for (EmptyFont font : emptyFonts) {
      describe(font.getCOSObject(), font.characters);
    }
  }

  /** Adds the Type 3 font entries (ISO 32000-1, 9.6.5) and the Unicode map (9.10.3). */
  private void describe(COSDictionary font, List<Integer> characters) throws IOException {
    COSArray widths = new COSArray();
    COSArray names = new COSArray(List.of(COSInteger.ZERO));
    COSDictionary glyphs = new COSDictionary();
    StringBuilder map = new StringBuilder();
    for (int code = 0; code < characters.size(); code++) {
      String character = Character.toString(characters.get(code));
      long width = Math.round(fonts.width(character, UNITS_PER_EM, false));
      COSName name = COSName.getPDFName("g" + code);
      widths.add(COSInteger.get(width));
      names.add(name);
      glyphs.setItem(name, stream(width + " 0 d0\n"));
      String unicode = HexFormat.of().formatHex(character.getBytes(StandardCharsets.UTF_16BE));
      map.append("<%02x> <%s>\n".formatted(code, unicode));
    }
    COSDictionary encoding = new COSDictionary();
    encoding.setItem(COSName.DIFFERENCES, names);
    font.setItem(COSName.ENCODING, encoding);
    font.setItem(COSName.CHAR_PROCS, glyphs);
    font.setItem(COSName.WIDTHS, widths);
    font.setInt(COSName.FIRST_CHAR, 0);
    font.setInt(COSName.LAST_CHAR, characters.size() - 1);
    font.setItem(
        COSName.TO_UNICODE,
        stream(
            """
            /CIDInit /ProcSet findresource begin 12 dict begin begincmap
            /CMapName /Adobe-Identity-UCS def /CMapType 2 def
            1 begincodespacerange <00> <ff> endcodespacerange
            %d beginbfchar
            %sendbfchar
            endcmap CMapName currentdict /CMap defineresource pop end end
            """
                .formatted(characters.size(), map)));
  }

  private COSStream stream(String content) throws IOException {
    COSStream stream = document.getDocument().createCOSStream();
    try (OutputStream out = stream.createOutputStream()) {
      out.write(content.getBytes(StandardCharsets.US_ASCII));
    }
    return stream;
  }

  /**
   * A Type 3 font with empty glyphs. It encodes each character as its index in {@code characters}.
   */
  private static final class EmptyFont extends PDType3Font {
    private final List<Integer> characters = new ArrayList<>();

    EmptyFont() throws IOException {
      super(dictionary());
    }

    private static COSDictionary dictionary() {
      COSDictionary font = new COSDictionary();
      font.setItem(COSName.TYPE, COSName.FONT);
      font.setItem(COSName.SUBTYPE, COSName.TYPE3);
      font.setItem(COSName.ENCODING, COSName.STANDARD_ENCODING);
      font.setItem(COSName.FONT_BBOX, new PDRectangle(UNITS_PER_EM, UNITS_PER_EM));
      float unit = 1f / UNITS_PER_EM;
      font.setItem(COSName.FONT_MATRIX, Matrix.getScaleInstance(unit, unit).toCOSArray());
      return font;
    }

    @Override
    protected byte[] encode(int codePoint) {
      return new byte[] {(byte) characters.indexOf(codePoint)};
    }
  }
}
