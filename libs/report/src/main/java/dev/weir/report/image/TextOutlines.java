package dev.weir.report.image;

import java.awt.Shape;
import java.awt.font.TextLayout;
import java.awt.geom.AffineTransform;
import java.awt.geom.PathIterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces SVG text elements that need fallback fonts or shaping with paths of their glyph
 * outlines. This is needed because the JSVG renderer draws text only in a single font, one
 * character at a time, from left to right.
 */
final class TextOutlines {
  /**
   * Matches an SVG text element. The chart script never writes text elements with child elements.
   */
  private static final Pattern TEXT = Pattern.compile("<text( [^>]*)>([^<]+)</text>");

  private static final Pattern ATTRIBUTE = Pattern.compile("([\\w:-]+)=\"([^\"]*)\"");
  private static final Pattern SIZE = Pattern.compile("([\\d.]+)px");
  private static final Pattern BOLD = Pattern.compile("\\b(bold|[6-9]00)\\b");
  private static final double SIZE_DEFAULT = 12;

  /** Distance from the center of a line in the font Inter to its baseline, in ems. */
  private static final double CENTER_TO_BASELINE = 0.36;

  private TextOutlines() {}

  /**
   * Replaces each text element that the Inter font cannot render on its own with glyph outlines.
   *
   * @param searchable whether to add a nearly transparent copy of the text for {@link TextLayer} to
   *     record; JSVG would skip a fully transparent copy. Must be false for bitmaps, where the copy
   *     of an emoji would overwrite other characters
   */
  static String replace(String svg, Fonts fonts, boolean searchable) {
    return TEXT.matcher(svg)
        .replaceAll(
            text ->
                Matcher.quoteReplacement(
                    fonts.isSimple(text.group(2))
                        ? text.group()
                        : outline(attributes(text.group(1)), text.group(2), fonts, searchable)));
  }

  private static String outline(
      Map<String, String> attributes, String content, Fonts fonts, boolean searchable) {
    String style = take(attributes, "style", "");
    Matcher pixels = SIZE.matcher(style);
    double size = pixels.find() ? Double.parseDouble(pixels.group(1)) : SIZE_DEFAULT;
    TextLayout layout = fonts.layout(unescape(content), size, BOLD.matcher(style).find());
    double shift =
        switch (take(attributes, "text-anchor", "start")) {
          case "middle" -> layout.getAdvance() / 2;
          case "end" -> layout.getAdvance();
          default -> 0;
        };
    boolean centered = take(attributes, "dominant-baseline", "").equals("central");
    double x = Double.parseDouble(take(attributes, "x", "0")) - shift;
    double y =
        Double.parseDouble(take(attributes, "y", "0")) + (centered ? size * CENTER_TO_BASELINE : 0);
    StringBuilder svg = new StringBuilder("<g");
    attributes.forEach((name, value) -> svg.append(' ').append(name + "=\"" + value + '"'));
    svg.append("><path d=\"");
    append(svg, layout.getOutline(AffineTransform.getTranslateInstance(x, y)));
    if (!searchable) {
      return svg + "\"/></g>";
    }
    return svg
        + "\"/><text x=\"%s\" y=\"%s\" style=\"%s\" stroke=\"none\" fill-opacity=\"0.001\">%s</text></g>"
            .formatted(round(x), round(y), style, content);
  }

  private static void append(StringBuilder path, Shape shape) {
    double[] points = new double[6];
    for (PathIterator at = shape.getPathIterator(null); !at.isDone(); at.next()) {
      // The segment type is used as an index, in the order SEG_MOVETO, SEG_LINETO, SEG_QUADTO,
      // SEG_CUBICTO, SEG_CLOSE.
      int segment = at.currentSegment(points);
      path.append("MLQCZ".charAt(segment));
      int coordinates = segment == PathIterator.SEG_CLOSE ? 0 : 2 * Math.max(1, segment);
      for (int i = 0; i < coordinates; i++) {
        path.append(round(points[i])).append(' ');
      }
    }
  }

  private static double round(double value) {
    return Math.round(value * 100) / 100.0;
  }

  private static Map<String, String> attributes(String text) {
    Map<String, String> attributes = new LinkedHashMap<>();
    ATTRIBUTE.matcher(text).results().forEach(one -> attributes.put(one.group(1), one.group(2)));
    return attributes;
  }

  private static String take(Map<String, String> attributes, String name, String absent) {
    return Objects.requireNonNullElse(attributes.remove(name), absent);
  }

  /** Decodes the XML entities that the chart script and ECharts write. */
  private static String unescape(String content) {
    return content
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&");
  }
}
