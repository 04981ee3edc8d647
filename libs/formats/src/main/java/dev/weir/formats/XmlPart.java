package dev.weir.formats;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * A streaming reader of one XML file of a workbook. Names are compared without their namespace,
 * which differs between the strict and the transitional format. Not thread-safe.
 */
final class XmlPart implements Closeable {
  /** Maximum length of one string. Spreadsheet applications allow 32,767 characters. */
  private static final int TEXT_LENGTH_MAX = 1 << 24;

  /**
   * Matches an ECMA-376 ST_Xstring escape, such as {@code _x000D_}, for a character that XML cannot
   * represent.
   */
  private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

  private final InputStream in;
  private final XMLStreamReader reader;

  /** Takes ownership of the stream. */
  XmlPart(InputStream in) throws IOException {
    this.in = in;
    // The JDK's parser is not used because its entity limits reject a sheet with 100,000
    // ampersands.
    XMLInputFactory factory = new InputFactoryImpl();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    try {
      this.reader = factory.createXMLStreamReader(in);
    } catch (XMLStreamException failure) {
      in.close();
      throw unwrap(failure);
    }
  }

  /** Advances to the next start tag. Returns false at the end of the file. */
  boolean nextElement() throws IOException {
    return nextIn("");
  }

  /**
   * Advances to the next start tag at any depth. Returns false at the end tag of {@code parent}.
   */
  boolean nextIn(String parent) throws IOException {
    for (int event = next(); event != XMLStreamConstants.END_DOCUMENT; event = next()) {
      if (event == XMLStreamConstants.START_ELEMENT) {
        return true;
      }
      if (event == XMLStreamConstants.END_ELEMENT && is(parent)) {
        return false;
      }
    }
    return false;
  }

  boolean is(String name) {
    return reader.getLocalName().equals(name);
  }

  @Nullable String attribute(String name) {
    for (int i = 0; i < reader.getAttributeCount(); i++) {
      if (reader.getAttributeLocalName(i).equals(name)) {
        return reader.getAttributeValue(i);
      }
    }
    return null;
  }

  String attribute(String name, String fallback) {
    String value = attribute(name);
    return value == null ? fallback : value;
  }

  /** Reads the text of the current element, which has no child elements. */
  String text() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int event = next(); event != XMLStreamConstants.END_ELEMENT; event = next()) {
      if (reader.isCharacters() || event == XMLStreamConstants.CDATA) {
        append(text, reader.getText());
      }
    }
    return text.toString();
  }

  /** Reads a rich text element by concatenating its runs, skipping phonetic annotations. */
  String richText() throws IOException {
    String element = reader.getLocalName();
    StringBuilder text = new StringBuilder();
    while (nextIn(element)) {
      if (is("t")) {
        append(text, unescape(text()));
      } else if (is("rPh")) {
        skip();
      }
    }
    return text.toString();
  }

  private void skip() throws IOException {
    String element = reader.getLocalName();
    boolean inside = true;
    while (inside) {
      inside = nextIn(element);
    }
  }

  static String unescape(String text) {
    if (!text.contains("_x")) {
      return text;
    }
    return ESCAPE
        .matcher(text)
        .replaceAll(
            escape -> {
              char character = (char) Integer.parseInt(escape.group(1), 16);
              return Matcher.quoteReplacement(String.valueOf(character));
            });
  }

  private static void append(StringBuilder text, String more) throws IOException {
    if (text.length() + more.length() > TEXT_LENGTH_MAX) {
      throw new IOException(
          "a string in the workbook has more than " + TEXT_LENGTH_MAX + " characters");
    }
    text.append(more);
  }

  private int next() throws IOException {
    try {
      return reader.hasNext() ? reader.next() : XMLStreamConstants.END_DOCUMENT;
    } catch (XMLStreamException failure) {
      throw unwrap(failure);
    }
  }

  private static IOException unwrap(XMLStreamException failure) {
    return failure.getCause() instanceof IOException cause ? cause : new IOException(failure);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
