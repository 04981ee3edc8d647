package dev.weir.formats;

import dev.weir.formats.source.ByteSearch;
import dev.weir.formats.source.CharsetDetector;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.RowOrigin;
import dev.weir.formats.source.TextOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link FileProfile} of a clean file. Blocks are parsed and summarized in parallel.
 * Inference depends on the order of the values, so a summary replaces them only if it proves that
 * they change nothing but counts; other values go through the sequential rules. Used once.
 */
final class BlockProfiler {
  private final BlockPipeline pipeline;
  private final TextOptions options;
  private final boolean typed;
  private final @Nullable SpeculativeCopy copy;
  private final SuspectRows suspects;
  private final NullText nullText = new NullText();
  private final Map<String, ColumnProfile> profiles = new LinkedHashMap<>();
  private final Map<String, ValueSummary> summaries = new LinkedHashMap<>();
  private final Set<String> lowerCaseNames = new HashSet<>();
  private final List<CleanFile.Block> blocks = new ArrayList<>();
  private long rowCount;
  private long line;

  private record Summarized(
      RowBlock rows,
      Map<String, ValueSummary> columns,
      long checksum,
      SpeculativeCopy.@Nullable Encoded encoded) {
    boolean hasAny(int traits) {
      return columns.values().stream().anyMatch(column -> column.hasAny(traits));
    }
  }

  /**
   * @param typed see {@link RowOrigin#isTyped}
   * @param header the header of an untyped file
   * @param copy receives every block; null for no copy
   */
  BlockProfiler(
      BlockPipeline pipeline,
      TextOptions options,
      boolean typed,
      FileHeader header,
      @Nullable SpeculativeCopy copy) {
    this.pipeline = pipeline;
    this.options = options;
    this.typed = typed;
    this.copy = copy;
    this.suspects = new SuspectRows(options, header);
    this.line = pipeline.syntax().firstLine();
  }

  CleanFile run() throws IOException {
    pipeline.run(this::summarize, this::add);
    suspects.finish(false);
    List<ColumnProfile> columns = List.copyOf(profiles.values());
    return new CleanFile(
        pipeline,
        List.copyOf(profiles.keySet()),
        List.copyOf(summaries.values()),
        blocks,
        new FileProfile(
            columns,
            LocaleEvidence.of(columns),
            suspects,
            nullText,
            rowCount,
            Long.MAX_VALUE,
            0,
            null));
  }

  private Summarized summarize(TextBlock text) throws IOException {
    NotCleanException.require(
        ByteSearch.isAscii(text.bytes(), text.end())
            || CharsetDetector.canDecode(StandardCharsets.UTF_8, text.bytes(), text.end()),
        "the text is not UTF-8");
    long checksum = text.checksum();
    RowBlock rows = pipeline.syntax().parse(text);
    Map<String, ValueSummary> columns = new LinkedHashMap<>();
    for (String name : rows.names()) {
      boolean findsTotals = !typed && columns.size() < TotalsLabel.COLUMNS_MAX;
      columns.put(
          name,
          new ValueClassifier(rows.bytes(), options.missing(), findsTotals)
              .summarize(rows.column(name)));
    }
    Summarized block = new Summarized(rows, columns, checksum, null);
    return copy == null || block.hasAny(SpeculativeCopy.CONVERTED_TRAITS)
        ? block
        : new Summarized(rows, columns, checksum, copy.encode(rows));
  }

  private void add(Summarized block) throws IOException {
    RowBlock rows = block.rows();
    for (Map.Entry<String, ValueSummary> column : block.columns().entrySet()) {
      addColumn(rows, column.getKey(), column.getValue());
    }
    if (!typed && (suspects.needsEveryRow() || block.hasAny(ValueTraits.TOTALS_LABEL))) {
      RowCursor row = rows.cursor(List.copyOf(rows.names()), line);
      while (row.next()) {
        suspects.add(row);
      }
    }
    if (!typed && block.hasAny(ValueTraits.NULL_TEXT)) {
      addNullText(block);
    }
    blocks.add(new CleanFile.Block(rowCount, line, block.checksum(), rows.hasCsvLines()));
    if (copy != null) {
      copy.append(rows, block.encoded(), blocks.getLast());
    }
    rowCount += rows.rowCount();
    line += rows.lineCount();
  }

  private void addColumn(RowBlock rows, String name, ValueSummary values) throws IOException {
    if (!profiles.containsKey(name)) {
      NotCleanException.require(
          lowerCaseNames.add(name.toLowerCase(Locale.ROOT)), "keys differ only in case");
      NotCleanException.require(profiles.size() < RowCursor.VALUES_MAX, "there are too many keys");
      profiles.put(name, new ColumnProfile(options.pattern()));
    }
    ColumnProfile profile = profiles.get(name);
    ValueSummary earlier = summaries.getOrDefault(name, ValueSummary.EMPTY);
    summaries.put(name, earlier.merge(values));
    if (!values.hasAny(~earlier.traits()) && profile.tryAdd(values)) {
      return;
    }
    RowCursor row = rows.cursor(List.of(name), line);
    while (row.next()) {
      String value = row.value(0).strip();
      if (!value.isEmpty() && !options.missing().contains(value)) {
        profile.add(row.line(), value, FileProfile.stored(typed, row, 0));
      }
    }
  }

  private void addNullText(Summarized block) throws IOException {
    List<String> names =
        block.columns().keySet().stream()
            .filter(name -> block.columns().get(name).hasAny(ValueTraits.NULL_TEXT))
            .toList();
    RowCursor row = block.rows().cursor(names, line);
    while (row.next()) {
      for (int i = 0; i < names.size(); i++) {
        String value = row.value(i).strip();
        if (!options.missing().contains(value)) {
          nullText.add(row, i, names.get(i), value);
        }
      }
    }
  }
}
