package dev.weir.report.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Patches the opening XML elements of each Excel sheet to work around two defects of the fastexcel
 * library. First, fastexcel always declares the dimension {@code A1}, so streaming readers such as
 * openpyxl return a single cell. Second, it omits {@code xml:space}, so Excel strips whitespace
 * around inline strings.
 */
final class SheetHeaders {
  private static final Pattern SHEET = Pattern.compile("xl/worksheets/sheet(\\d+)\\.xml");
  private static final int HEADER_BYTES = 1_024;

  private SheetHeaders() {}

  /**
   * Copies a workbook, patching each sheet.
   *
   * @param ranges the used range of each sheet, in order, such as {@code A1:C20}
   */
  static void correct(Path source, List<String> ranges, Path target) throws IOException {
    try (ZipFile book = new ZipFile(source.toFile());
        ZipOutputStream out =
            new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(target)))) {
      for (ZipEntry entry : Collections.list(book.entries())) {
        out.putNextEntry(new ZipEntry(entry.getName()));
        try (InputStream in = book.getInputStream(entry)) {
          Matcher sheet = SHEET.matcher(entry.getName());
          if (sheet.matches()) {
            String range = ranges.get(Integer.parseInt(sheet.group(1)) - 1);
            out.write(header(in.readNBytes(HEADER_BYTES), range));
          }
          in.transferTo(out);
        }
      }
    }
  }

  /**
   * Patches the first bytes of a sheet's XML. They are decoded as Latin-1, which preserves every
   * byte even if the buffer ends inside a UTF-8 sequence.
   */
  private static byte[] header(byte[] original, String range) {
    return new String(original, StandardCharsets.ISO_8859_1)
        .replace("<dimension ref=\"A1\"/>", "<dimension ref=\"" + range + "\"/>")
        .replace("<worksheet ", "<worksheet xml:space=\"preserve\" ")
        .getBytes(StandardCharsets.ISO_8859_1);
  }
}
