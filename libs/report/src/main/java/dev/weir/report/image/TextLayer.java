package dev.weir.report.image;

import com.github.weisj.jsvg.renderer.RenderContext;
import com.github.weisj.jsvg.renderer.output.Output;
import com.github.weisj.jsvg.renderer.output.TextOutput;
import com.github.weisj.jsvg.renderer.output.impl.Graphics2DOutput;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;
import org.apache.pdfbox.util.Matrix;

/**
 * A {@link Graphics2DOutput} that renders text as shapes and also records its characters and
 * positions. The recorded text is written invisibly over the shapes in a PDF, for search, copying
 * and screen readers. Not thread-safe.
 */
final class TextLayer extends Graphics2DOutput {
  private final TextCollector collector;

  TextLayer(Graphics2D graphics) {
    this(graphics, new TextCollector());
  }

  private TextLayer(Graphics2D graphics, TextCollector collector) {
    super(graphics);
    this.collector = collector;
  }

  @Override
  public Output createChild() {
    return new TextLayer((Graphics2D) graphics().create(), collector);
  }

  @Override
  public TextOutput textOutput() {
    return collector;
  }

  @Override
  public void fillShape(Shape shape) {
    collector.place(transform());
    super.fillShape(shape);
  }

  /**
   * A run of consecutive characters.
   *
   * @param at position of the first character; in page coordinates once the run is positioned
   * @param size font size
   */
  private record Line(AffineTransform at, float size, StringBuilder text) {}

  /**
   * Collects the characters of a text element before they are rendered as shapes. Their position on
   * the page is added later, during rendering.
   */
  private static final class TextCollector implements TextOutput {
    private final List<Line> placed = new ArrayList<>();
    private final List<Line> waiting = new ArrayList<>();
    private boolean ended = true;

    @Override
    public void beginText() {
      waiting.clear();
      ended = true;
    }

    @Override
    public void codepoint(String character, AffineTransform glyph, RenderContext context) {
      if (ended) {
        float size = context.measureContext().em();
        waiting.add(new Line(new AffineTransform(glyph), size, new StringBuilder()));
        ended = false;
      }
      waiting.getLast().text().append(character);
    }

    @Override
    public void glyphRunBreak() {
      ended = true;
    }

    @Override
    public void endText() {
      waiting.clear();
    }

    private void place(AffineTransform transform) {
      for (Line line : waiting) {
        line.at().preConcatenate(transform);
        placed.add(line);
      }
      waiting.clear();
    }
  }

  /**
   * Writes the recorded text invisibly onto a page of the given height, whose origin is at the
   * bottom.
   */
  void write(PDPageContentStream content, int height, InvisibleText text) throws IOException {
    content.beginText();
    content.setRenderingMode(RenderingMode.NEITHER);
    for (Line line : collector.placed) {
      AffineTransform at = new AffineTransform(1, 0, 0, -1, 0, height);
      at.concatenate(line.at());
      at.scale(1, -1);
      content.setTextMatrix(new Matrix(at));
      text.show(content, line.text().toString(), line.size());
    }
    content.endText();
  }
}
