package dev.weir.formats.workbook;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import dev.weir.formats.source.ReadFailures;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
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
public final class XmlPart implements Closeable {
  /**
   * Maximum characters of a string, and maximum bytes of a tag, text or comment. Spreadsheet
   * applications allow 32,767 characters in a cell.
   */
  private static final int LENGTH_MAX = 1 << 20;

  /** Maximum characters of all distinct names and namespaces, which the parser retains. */
  private static final int NAMES_LENGTH_MAX = 1 << 16;

  private static final int DEPTH_MAX = 100;

  /**
   * Matches an ECMA-376 ST_Xstring escape, such as {@code _x000D_}, for a character that XML cannot
   * represent.
   */
  private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

  private final InputStream in;
  private final XMLStreamReader reader;
  private final Set<String> names = new HashSet<>();
  private int namesLength;
  private int depth;
  private int eventBytes;

  /** Takes ownership of the stream. */
  XmlPart(InputStream in) throws IOException {
    this.in = in;
    // The JDK's parser is not used because its entity limits reject a sheet with 100,000
    // ampersands.
    XMLInputFactory factory = new InputFactoryImpl();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    try {
      this.reader = factory.createXMLStreamReader(bounded(in));
    } catch (XMLStreamException failure) {
      in.close();
      throw unwrap(failure);
    }
  }

  /** The parser has no limits, and builds an event only from the bytes that it reads for it. */
  private InputStream bounded(InputStream source) {
    return new FilterInputStream(source) {
      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        if (eventBytes > LENGTH_MAX) {
          throw ReadFailures.tooLarge(
              "a cell, tag or comment of the workbook", LENGTH_MAX + " bytes");
        }
        int count = super.read(buffer, offset, length);
        eventBytes += count;
        return count;
      }
    };
  }

  /** Advances to the next start tag. Returns false at the end of the file. */
  public boolean nextElement() throws IOException {
    return nextIn("");
  }

  /**
   * Advances to the next start tag at any depth. Returns false at the end tag of {@code parent}.
   */
  public boolean nextIn(String parent) throws IOException {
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

  public boolean is(String name) {
    return reader.getLocalName().equals(name);
  }

  public @Nullable String attribute(String name) {
    for (int i = 0; i < reader.getAttributeCount(); i++) {
      if (reader.getAttributeLocalName(i).equals(name)) {
        return reader.getAttributeValue(i);
      }
    }
    return null;
  }

  public String attribute(String name, String fallback) {
    String value = attribute(name);
    return value == null ? fallback : value;
  }

  /** Reads the text of the current element, which has no child elements. */
  public String text() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int event = next(); event != XMLStreamConstants.END_ELEMENT; event = next()) {
      if (reader.isCharacters() || event == XMLStreamConstants.CDATA) {
        append(text, reader.getText());
      }
    }
    return text.toString();
  }

  /** Reads a rich text element by concatenating its runs, skipping phonetic annotations. */
  public String richText() throws IOException {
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

  public static String unescape(String text) {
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

  private static void append(StringBuilder text, String more) {
    if (text.length() + more.length() > LENGTH_MAX) {
      throw ReadFailures.tooLarge("a cell of the workbook", LENGTH_MAX + " characters");
    }
    text.append(more);
  }

  private int next() throws IOException {
    ReadFailures.checkCancelled();
    eventBytes = 0;
    try {
      int event = reader.hasNext() ? reader.next() : XMLStreamConstants.END_DOCUMENT;
      switch (event) {
        case XMLStreamConstants.START_ELEMENT -> enterElement();
        case XMLStreamConstants.END_ELEMENT -> depth--;
        case XMLStreamConstants.PROCESSING_INSTRUCTION -> countName("", reader.getPITarget());
        default -> {}
      }
      return event;
    } catch (XMLStreamException failure) {
      throw unwrap(failure);
    }
  }

  private void enterElement() {
    if (++depth > DEPTH_MAX) {
      throw ReadFailures.tooLarge("the workbook", DEPTH_MAX + " levels of XML elements");
    }
    countName(reader.getPrefix(), reader.getLocalName());
    for (int i = 0; i < reader.getAttributeCount(); i++) {
      countName(reader.getAttributePrefix(i), reader.getAttributeLocalName(i));
    }
    for (int i = 0; i < reader.getNamespaceCount(); i++) {
      countName(reader.getNamespacePrefix(i), reader.getNamespaceURI(i));
    }
  }

  private void countName(@Nullable String prefix, String local) {
    String name = prefix == null || prefix.isEmpty() ? local : prefix + ":" + local;
    namesLength += names.add(name) ? name.length() : 0;
    if (namesLength > NAMES_LENGTH_MAX) {
      throw ReadFailures.tooLarge("the workbook", NAMES_LENGTH_MAX + " characters of XML names");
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
