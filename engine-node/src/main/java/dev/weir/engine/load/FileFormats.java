package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.load.LoadOptions.Format;
import dev.weir.engine.load.reader.FirstPart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;

/** Of which format a file is. Stateless. */
final class FileFormats {
  private static final int HEAD_BYTES = 4_096;

  private FileFormats() {}

  /**
   * The format that was said; otherwise what the first bytes mark, then the end of the name, then
   * what the text looks like.
   *
   * @param name as the sender calls the file
   */
  static Format of(Path file, String name, LoadOptions options) {
    if (options.format() != Format.AUTO) {
      return options.format();
    }
    byte[] head;
    try {
      head = FirstPart.bytes(file, HEAD_BYTES);
    } catch (IOException failure) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the file cannot be unpacked: " + failure.getMessage(),
          "Nothing was loaded. Is it whole?",
          failure);
    }
    String text = new String(head, StandardCharsets.ISO_8859_1);
    if (text.startsWith("PAR1")) {
      return Format.PARQUET;
    }
    // A zip archive, or what old and protected workbooks are.
    if (text.startsWith("PK\u0003\u0004") || text.startsWith("\u00d0\u00cf\u0011\u00e0")) {
      return Format.XLSX;
    }
    String end = name.toLowerCase(Locale.ROOT).replaceFirst("\\.(gz|zst|zstd)$", "");
    return switch (end.substring(end.lastIndexOf('.') + 1)) {
      case "parquet", "pq" -> Format.PARQUET;
      case "csv", "tsv", "txt" -> Format.CSV;
      case "json", "ndjson", "jsonl" -> Format.JSON;
      case "xlsx", "xlsm", "xls" -> Format.XLSX;
      default -> text.strip().matches("(?s)[\\[{].*") ? Format.JSON : Format.CSV;
    };
  }
}
