package dev.weir.formats.workbook;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.formats.source.ReadFailures;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * The zip archive of a workbook (ECMA-376): its sheets, shared strings and cell formats. Styles and
 * shared strings are optional. Not thread-safe.
 */
public final class WorkbookArchive implements Closeable {
  /**
   * Limit on the estimated heap size of the shared strings, formats and relationships of all open
   * workbooks. They are held in memory because cells refer to them in any order.
   */
  private static final long RETAINED_BYTES_MAX =
      Math.min(1L << 30, Runtime.getRuntime().maxMemory() / 3);

  /** Static because the heap is process-wide. */
  private static final AtomicLong RETAINED_BYTES = new AtomicLong();

  private static final int STRING_OVERHEAD_BYTES = 48;

  /** Limit on the characters of all sheet names and paths, which outlive the archive. */
  private static final int SHEETS_LENGTH_MAX = 1 << 20;

  private static final String DEFAULT_WORKBOOK_PATH = "xl/workbook.xml";

  /** A sheet and the path of its XML file. */
  public record Sheet(String name, String path, boolean hidden) {}

  private record Relationship(String id, String type, String path) {}

  private final ZipFile zip;
  private final Map<String, ZipArchiveEntry> entries = new HashMap<>();
  private final List<Sheet> sheets = new ArrayList<>();
  private List<Relationship> relationships = List.of();
  private boolean date1904;
  private long retainedBytes;

  private WorkbookArchive(ZipFile zip) {
    this.zip = zip;
    for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
      entries.put(resolve("", entry.getName()), entry);
    }
  }

  public static WorkbookArchive open(Path file) throws IOException {
    WorkbookArchive archive = new WorkbookArchive(ZipFile.builder().setPath(file).get());
    try {
      archive.readWorkbook();
      return archive;
    } catch (IOException | RuntimeException failure) {
      archive.close();
      throw failure;
    }
  }

  private void readWorkbook() throws IOException {
    String path = find(readRelationships(""), "officeDocument", DEFAULT_WORKBOOK_PATH).orElse("");
    relationships = readRelationships(path);
    Map<String, Relationship> byId = new HashMap<>();
    relationships.forEach(relationship -> byId.put(relationship.id(), relationship));
    int sheetsLength = 0;
    try (XmlPart xml = part(path)) {
      while (xml.nextElement()) {
        if (xml.is("workbookPr")) {
          // The element can occur a second time, in an extension list and without the date1904
          // attribute. That must not reset the flag.
          date1904 |= List.of("1", "true").contains(xml.attribute("date1904", ""));
        } else if (xml.is("sheet")) {
          Relationship target = byId.get(xml.attribute("id", ""));
          if (target != null && !target.type().endsWith("/chartsheet")) {
            boolean hidden = !xml.attribute("state", "visible").equals("visible");
            String name = XmlPart.unescape(xml.attribute("name", ""));
            sheets.add(new Sheet(retain(name), target.path(), hidden));
            sheetsLength += name.length() + target.path().length();
            if (sheetsLength > SHEETS_LENGTH_MAX) {
              throw ReadFailures.tooLarge("the list of sheets", SHEETS_LENGTH_MAX + " characters");
            }
          }
        }
      }
    }
  }

  private List<Relationship> readRelationships(String source) throws IOException {
    int slash = source.lastIndexOf('/') + 1;
    String folder = source.substring(0, slash);
    String path = folder + "_rels/" + source.substring(slash) + ".rels";
    List<Relationship> found = new ArrayList<>();
    if (!entries.containsKey(path)) {
      return found;
    }
    try (XmlPart xml = part(path)) {
      while (xml.nextElement()) {
        if (xml.is("Relationship")) {
          String target = resolve(folder, xml.attribute("Target", ""));
          String id = retain(xml.attribute("Id", ""));
          found.add(new Relationship(id, retain(xml.attribute("Type", "")), retain(target)));
        }
      }
    }
    return found;
  }

  /**
   * Returns the path of the file in the archive that has the given relationship type, or else
   * {@code defaultPath}. Returns empty if the archive does not contain that file.
   */
  private Optional<String> find(List<Relationship> candidates, String type, String defaultPath) {
    return candidates.stream()
        .filter(relationship -> relationship.type().endsWith("/" + type))
        .map(Relationship::path)
        .findFirst()
        .or(() -> Optional.of(defaultPath))
        .filter(entries::containsKey);
  }

  /**
   * Resolves the target of a workbook relationship to an absolute path in the archive. The path is
   * in lower case, because file names in a workbook are case-insensitive.
   */
  private static String resolve(String folder, String target) {
    String path = target.replace('\\', '/');
    Deque<String> segments = new ArrayDeque<>();
    for (String segment : (path.startsWith("/") ? path : folder + path).split("/", -1)) {
      if (segment.equals("..")) {
        segments.pollLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.add(segment);
      }
    }
    return String.join("/", segments).toLowerCase(Locale.ROOT);
  }

  public List<Sheet> sheets() {
    return List.copyOf(sheets);
  }

  /** Returns whether serial dates count from 1904 instead of 1900. */
  public boolean isDate1904() {
    return date1904;
  }

  public XmlPart part(String path) throws IOException {
    ZipArchiveEntry entry = entries.get(path);
    if (entry == null) {
      throw new FileNotFoundException(path);
    }
    return new XmlPart(zip.getInputStream(entry));
  }

  public List<String> readSharedStrings() throws IOException {
    List<String> strings = new ArrayList<>();
    Optional<String> path = find(relationships, "sharedStrings", "xl/sharedstrings.xml");
    if (path.isEmpty()) {
      return strings;
    }

    try (XmlPart xml = part(path.get())) {
      while (xml.nextElement()) {
        if (xml.is("si")) {
          strings.add(retain(xml.richText()));
        }
      }
    }
    return strings;
  }

  /** Returns the styles, indexed by a cell's style index. */
  public List<CellStyle> readStyles() throws IOException {
    Optional<String> path = find(relationships, "styles", "xl/styles.xml");
    if (path.isEmpty()) {
      return List.of();
    }
    Map<String, CellStyle> byId = new HashMap<>();
    List<String> ids = new ArrayList<>();
    try (XmlPart xml = part(path.get())) {
      while (xml.nextElement()) {
        if (xml.is("numFmts")) {
          while (xml.nextIn("numFmts")) {
            CellStyle style = CellStyle.ofCode(xml.attribute("formatCode", ""));
            byId.put(retain(xml.attribute("numFmtId", "")), style);
          }
        } else if (xml.is("cellXfs")) {
          readFormatIds(xml, ids);
        }
      }
    }

    return ids.stream().map(id -> byId.computeIfAbsent(id, CellStyle::builtIn)).toList();
  }

  private void readFormatIds(XmlPart xml, List<String> ids) throws IOException {
    while (xml.nextIn("cellXfs")) {
      if (xml.is("xf")) {
        ids.add(retain(xml.attribute("numFmtId", "0")));
      }
    }
  }

  /** Counts a string against the memory limit until the archive is closed, and returns it. */
  private String retain(String text) {
    long bytes = STRING_OVERHEAD_BYTES + (long) Character.BYTES * text.length();
    retainedBytes += bytes;
    if (RETAINED_BYTES.addAndGet(bytes) <= RETAINED_BYTES_MAX) {
      return text;
    }
    if (retainedBytes <= RETAINED_BYTES_MAX / 2) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "other workbooks occupy the memory for reading workbooks",
          "Nothing was loaded. Try again in a moment.");
    }
    throw new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        "the strings of the workbook do not fit the "
            + (RETAINED_BYTES_MAX >> 20)
            + " MB of memory for workbooks",
        "Nothing was loaded. Save the sheet as CSV and load that file.");
  }

  @Override
  public void close() throws IOException {
    RETAINED_BYTES.addAndGet(-retainedBytes);
    retainedBytes = 0;
    zip.close();
  }
}
