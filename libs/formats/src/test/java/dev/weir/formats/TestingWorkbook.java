package dev.weir.formats;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Builds a small .xlsx workbook from literal sheet XML. */
final class TestingWorkbook {
  private static final String MAIN =
      " xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\"";
  private static final String RELATIONS =
      "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
  private static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.";

  private TestingWorkbook() {}

  /**
   * Writes a workbook.
   *
   * @param sheets the row XML of each sheet, by sheet name; style 1 is a date, 2 a date and time, 3
   *     a duration, 4 an East Asian date
   */
  static Path write(Path file, Map<String, String> sheets) throws IOException {
    StringBuilder types = new StringBuilder();
    StringBuilder names = new StringBuilder();
    StringBuilder targets = new StringBuilder();
    int number = 0;
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, String> sheet : sheets.entrySet()) {
        number++;
        String part = "worksheets/sheet" + number + ".xml";
        add(
            zip,
            "xl/" + part,
            "<worksheet" + MAIN + "><sheetData>" + sheet.getValue() + "</sheetData></worksheet>");
        types.append(
            "<Override PartName=\"/xl/%s\" ContentType=\"%sworksheet+xml\"/>"
                .formatted(part, TYPE));
        names.append(
            "<sheet name=\"%s\" sheetId=\"%d\" r:id=\"r%d\"/>"
                .formatted(sheet.getKey(), number, number));
        targets.append(
            "<Relationship Id=\"r%d\" Type=\"%s/worksheet\" Target=\"%s\"/>"
                .formatted(number, RELATIONS, part));
      }
      add(
          zip,
          "[Content_Types].xml",
          "<Types xmlns=\"http://schemas.openxmlformats.org/package/2006/content-types\">"
              + ("<Override PartName=\"/xl/workbook.xml\" ContentType=\"" + TYPE)
              + ("sheet.main+xml\"/><Override PartName=\"/xl/styles.xml\" ContentType=\"" + TYPE)
              + ("styles+xml\"/>" + types + "</Types>"));
      add(
          zip,
          "xl/workbook.xml",
          "<workbook%s xmlns:r=\"%s\"><sheets>%s</sheets></workbook>"
              .formatted(MAIN, RELATIONS, names));
      add(
          zip,
          "xl/_rels/workbook.xml.rels",
          "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\">"
              + targets
              + "</Relationships>");
      add(
          zip,
          "xl/styles.xml",
          "<styleSheet"
              + MAIN
              + "><cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"14\"/><xf numFmtId=\"22\"/>"
              + "<xf numFmtId=\"46\"/><xf numFmtId=\"31\"/></cellXfs>"
              + "</styleSheet>");
    }
    return file;
  }

  private static void add(ZipOutputStream zip, String name, String content) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(content.getBytes(StandardCharsets.UTF_8));
    zip.closeEntry();
  }
}
