package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.load.LoadOptions.Format;
import dev.weir.formats.source.FilePrefix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;

/** Detects the format of an input file. */
final class FileFormatDetector {
  private static final int HEAD_BYTES = 4_096;

  private FileFormatDetector() {}

  /**
   * Returns the specified format, or else detects it from the magic bytes, then the file extension,
   * then the content.
   *
   * @param name the client's name for the file
   */
  static Format of(Path file, String name, LoadOptions options) {
    if (options.format() != Format.AUTO) {
      return options.format();
    }
    byte[] head;
    try {
      head = FilePrefix.bytes(file, HEAD_BYTES);
    } catch (IOException failure) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the file cannot be decompressed: " + failure.getMessage(),
          "Nothing was loaded. Check that the file is complete.",
          failure);
    }
    String text = new String(head, StandardCharsets.ISO_8859_1);
    if (text.startsWith("PAR1")) {
      return Format.PARQUET;
    }
    // A zip archive, or the compound file format of legacy and encrypted workbooks.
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
