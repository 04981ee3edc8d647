package dev.weir.formats;

import dev.weir.formats.source.TextOptions;
import dev.weir.formats.source.TextRows;
import dev.weir.formats.source.TextSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file whose every block conforms to a {@link BlockSyntax}.
 *
 * @param names the CSV column names or JSON keys
 * @param summaries the values of each column in the whole file
 * @param profile equal to the result of the sequential reader
 */
record CleanFile(
    BlockPipeline pipeline,
    List<String> names,
    List<ValueSummary> summaries,
    List<Block> blocks,
    FileProfile profile) {

  /**
   * The position of a block in the file.
   *
   * @param checksum detects that the file has changed since it was profiled
   * @param csvLines see {@link RowBlock#hasCsvLines}
   */
  record Block(long firstRow, long firstLine, long checksum, boolean csvLines) {}

  /** Profiles delimited text. Returns null if it is not clean. */
  static @Nullable CleanFile ofCsv(
      TextRows text, FileHeader header, TextOptions options, int blockBytes) {
    if (!supports(text.source(), options, blockBytes) || !CsvBlockSyntax.supports(text.syntax())) {
      return null;
    }
    try (DataRows rows = new DataRows(text, header, options)) {
      if (!rows.next()) {
        return null;
      }
      BlockSyntax syntax =
          new CsvBlockSyntax(text.delimiter().charAt(0), header.names(), rows.row().line());
      BlockPipeline pipeline = new BlockPipeline(text.source().file(), syntax, blockBytes);
      return new BlockProfiler(pipeline, options, false, header, null).run();
    } catch (IOException notClean) {
      return null;
    }
  }

  /** Profiles JSON and collects its keys. Returns null if it is not clean. */
  static @Nullable CleanFile ofJson(
      TextSource source, TextOptions options, int blockBytes, @Nullable SpeculativeCopy copy) {
    boolean comma = options.decimal() != null && options.decimal() == ',';
    if (!supports(source, options, blockBytes) || comma || options.skipAfterHeader() > 0) {
      return null;
    }
    try {
      BlockPipeline pipeline =
          new BlockPipeline(source.file(), JsonBlockSyntax.of(source.sample()), blockBytes);
      return new BlockProfiler(pipeline, options, true, FileHeader.EMPTY, copy).run();
    } catch (IOException notClean) {
      return null;
    }
  }

  private static boolean supports(TextSource source, TextOptions options, int blockBytes) {
    return blockBytes > 0
        && blockBytes <= ValueVector.POSITION_MAX
        && source.charset().equals(StandardCharsets.UTF_8)
        && options.skipFooter() == 0
        && !Boolean.TRUE.equals(options.skipTotals());
  }
}
