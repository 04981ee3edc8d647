package dev.weir.report.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.weisj.jsvg.SVGDocument;
import com.github.weisj.jsvg.parser.DocumentLimits;
import com.github.weisj.jsvg.parser.LoaderContext;
import com.github.weisj.jsvg.parser.SVGLoader;
import com.github.weisj.jsvg.renderer.NullPlatformSupport;
import com.github.weisj.jsvg.renderer.output.Output;
import com.github.weisj.jsvg.view.ViewBox;
import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2D;
import dev.weir.contracts.files.UncheckedIo;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.util.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * Renders charts as the web UI does, but without a browser. The same input produces identical bytes
 * on every machine. Thread-safe; the chart script runs one input at a time.
 */
public final class ChartRenderer {
  private static final int PIXEL_RATIO = 2;

  /**
   * Thumbnail width in pixels: twice the width shown in the dashboard list, for high-DPI screens.
   */
  private static final int THUMBNAIL_WIDTH = 320;

  private static final int THUMBNAIL_HEIGHT = 200;

  /**
   * The SVG style of semibold text. It is replaced before rendering, because AWT treats the
   * semibold weight as a separate font family.
   */
  private static final String SEMI_BOLD =
      "font-family:Inter, system-ui, sans-serif;font-weight:600;";

  /**
   * The SVG parser's limits, without a limit on the element count. JSVG's default of 2,000 elements
   * protects against untrusted SVG, but a single scatter chart can exceed it. The charts' row
   * limits already bound the size of a page.
   */
  private static final DocumentLimits LIMITS =
      new DocumentLimits(
          DocumentLimits.DEFAULT_MAX_NESTING_DEPTH,
          DocumentLimits.DEFAULT_MAX_USE_NESTING_DEPTH,
          Integer.MAX_VALUE);

  private final EmbeddedScript script =
      new EmbeddedScript(
          ChartRenderer.class,
          "pictures.js",
          Map.of(
              "weirMeasure", this::measure,
              "weirNumberSymbols", ChartRenderer::numberSymbols,
              "weirTime", ChartRenderer::formatTime));

  private @Nullable Fonts fonts;

  /**
   * Renders charts to SVG pages.
   *
   * @param input the chart script's JSON input, as declared in the web UI's {@code pages.ts}
   */
  public List<Page> renderPages(String input) {
    return Stream.of(script.call(Page[].class, "weirPages", input))
        .map(
            page ->
                new Page(
                    page.width(),
                    page.height(),
                    PrintableCharacters.printable(page.svg()),
                    page.notices(),
                    page.figures()))
        .toList();
  }

  private double measure(JsonNode arguments) {
    String text = PrintableCharacters.printable(arguments.get(0).asText());
    return fonts().width(text, arguments.get(1).asDouble(), arguments.get(2).asBoolean());
  }

  private static LocaleData.NumberSymbols numberSymbols(JsonNode arguments) {
    return LocaleData.numberSymbols(arguments.get(0).asText(), arguments.get(1).asText());
  }

  private static String formatTime(JsonNode arguments) {
    return LocaleData.formatTime(
        arguments.get(0).asText(), arguments.get(1).asText(), arguments.get(2).asLong());
  }

  private synchronized Fonts fonts() {
    if (fonts == null) {
      fonts = Fonts.load();
    }
    return fonts;
  }

  /** Rasterizes the page as a PNG at twice its CSS pixel size. */
  public byte[] png(Page page) {
    return png(page, page.width() * PIXEL_RATIO, page.height() * PIXEL_RATIO);
  }

  /** Rasterizes the top of the page as a small PNG. */
  public byte[] thumbnail(Page page) {
    return png(page, THUMBNAIL_WIDTH, THUMBNAIL_HEIGHT);
  }

  private byte[] png(Page page, int width, int height) {
    SVGDocument svg = parse(page, false);
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = image.createGraphics();
    graphics.setColor(Color.WHITE);
    graphics.fillRect(0, 0, width, height);
    double scale = (double) width / page.width();
    graphics.scale(scale, scale);
    // Set rendering hints before creating JSVG's Output: it copies the Graphics2D object and would
    // miss hints set later.
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    render(svg, page, graphics, Output.createForGraphics(graphics));
    graphics.dispose();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    UncheckedIo.run(() -> ImageIO.write(image, "png", out));
    return out.toByteArray();
  }

  /**
   * Writes the pages as a PDF with the width of landscape A4.
   *
   * @param title the document title
   */
  public byte[] pdf(List<Page> pages, String title) {
    try (PDDocument document = new PDDocument();
        ByteArrayOutputStream out = new ByteArrayOutputStream()) {
      document.getDocumentInformation().setTitle(title);
      // The default ID derives from the current time, which would make the output nondeterministic.
      document.setDocumentId(0L);
      InvisibleText text = new InvisibleText(document, fonts());
      for (Page page : pages) {
        add(document, text, page);
      }
      text.finish();
      document.save(out);
      return out.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void add(PDDocument document, InvisibleText text, Page page) throws IOException {
    float scale = PDRectangle.A4.getHeight() / page.width();
    PDPage sheet = new PDPage(new PDRectangle(PDRectangle.A4.getHeight(), page.height() * scale));
    document.addPage(sheet);
    SVGDocument svg = parse(page, true);
    PdfBoxGraphics2D graphics = new PdfBoxGraphics2D(document, page.width(), page.height());
    TextLayer texts = new TextLayer(graphics);
    render(svg, page, graphics, texts);
    graphics.dispose();
    try (PDPageContentStream content = new PDPageContentStream(document, sheet)) {
      content.transform(Matrix.getScaleInstance(scale, scale));
      content.drawForm(graphics.getXFormObject());
      texts.write(content, page.height(), text);
    }
  }

  private SVGDocument parse(Page page, boolean searchable) {
    String text =
        TextOutlines.replace(page.svg(), fonts(), searchable)
            .replace(SEMI_BOLD, "font-family:Inter SemiBold;");
    return Objects.requireNonNull(
        new SVGLoader()
            .load(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                null,
                LoaderContext.builder().documentLimits(LIMITS).build()),
        "the chart rendering script produced invalid SVG");
  }

  private static void render(SVGDocument svg, Page page, Graphics2D graphics, Output output) {
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
    svg.renderWithPlatform(
        NullPlatformSupport.INSTANCE, output, new ViewBox(page.width(), page.height()));
  }
}
