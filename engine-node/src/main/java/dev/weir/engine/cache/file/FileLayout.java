package dev.weir.engine.cache.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/**
 * The byte ranges of each column of a Parquet file: the column chunks of all row groups in the
 * copy, and their Bloom filters. Immutable.
 */
final class FileLayout {
  /** Size of the trailer after the footer: the footer length and the magic number. */
  private static final int TRAILER_BYTES = 8;

  private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

  /** Gap between the end of a data file and a synthetic footer, so that no request spans both. */
  private static final long FOOTER_GAP_BYTES = 1 << 20;

  /** Approximate ratio of the heap size of parsed row groups to their serialized size. */
  private static final int HEAP_EXPANSION = 6;

  private final LocalCopy copy;
  private final Map<Integer, FilePart> parts;
  private final byte[] footer;
  private final long footerStart;
  private final @Nullable RowGroups rowGroups;

  private FileLayout(
      LocalCopy copy,
      Map<Integer, FilePart> parts,
      byte[] footer,
      long footerStart,
      @Nullable RowGroups rowGroups) {
    this.copy = copy;
    this.parts = parts;
    this.footer = footer;
    this.footerStart = footerStart;
    this.rowGroups = rowGroups;
  }

  /** Returns a layout that treats the whole file as one part, without reading its footer. */
  static FileLayout whole(String location, long size) {
    LocalCopy copy = LocalCopy.of(location);
    FilePart all = new FilePart(copy, FilePart.BASE, List.of(new ByteRange(0, size)));
    return new FileLayout(copy, Map.of(FilePart.BASE, all), new byte[0], size, null);
  }

  /** Returns the copy that this layout describes. */
  LocalCopy copy() {
    return copy;
  }

  /** Returns the row groups, or null if there is only one or they cannot be read separately. */
  @Nullable RowGroups rowGroups() {
    return rowGroups;
  }

  /**
   * Returns the footer length including the trailer, or -1 if {@code tail} is not the end of a
   * Parquet file.
   *
   * @param tail at least the last 8 bytes of the file
   */
  static long footerBytes(byte[] tail) {
    ByteBuffer end =
        ByteBuffer.wrap(tail, tail.length - TRAILER_BYTES, TRAILER_BYTES)
            .order(ByteOrder.LITTLE_ENDIAN);
    long length = Integer.toUnsignedLong(end.getInt());
    return end.equals(ByteBuffer.wrap(MAGIC)) ? length + TRAILER_BYTES : -1;
  }

  /**
   * Builds the layout from a file's footer.
   *
   * @param footer the footer including the trailer
   * @throws IOException if the footer is unreadable or refers to bytes outside the file
   */
  static FileLayout of(String location, long size, byte[] footer) throws IOException {
    FileMetaData metadata = Util.readFileMetaData(new ByteArrayInputStream(footer));
    return of(LocalCopy.of(location), metadata, footer, size - footer.length);
  }

  /** Returns the layout of a copy that has only the given row group, at its original offsets. */
  FileLayout forRowGroup(int rowGroup) throws IOException {
    if (rowGroups == null) {
      throw new IllegalStateException("the file's row groups cannot be read separately");
    }
    FileMetaData metadata = rowGroups.footerFor(rowGroup);
    byte[] bytes = RowGroups.serialize(metadata);
    ByteBuffer alone =
        ByteBuffer.allocate(bytes.length + TRAILER_BYTES)
            .order(ByteOrder.LITTLE_ENDIAN)
            .put(bytes)
            .putInt(bytes.length)
            .put(MAGIC);
    long start = footerStart + footer.length + FOOTER_GAP_BYTES;
    return of(new LocalCopy(copy.location(), rowGroup), metadata, alone.array(), start);
  }

  private static FileLayout of(
      LocalCopy copy, FileMetaData metadata, byte[] footer, long footerStart) throws IOException {
    Map<Integer, List<ByteRange>> ranges = new HashMap<>();
    boolean separable = metadata.getRow_groupsSize() > 1;
    ranges.put(FilePart.BASE, new ArrayList<>(List.of(new ByteRange(footerStart, footer.length))));
    List<Integer> columns = columnsOfLeaves(metadata.getSchema());
    NavigableSet<Long> starts = starts(metadata, footerStart);
    for (RowGroup group : metadata.getRow_groups()) {
      for (int leaf = 0; leaf < group.getColumnsSize(); leaf++) {
        List<ByteRange> column =
            ranges.computeIfAbsent(columns.get(leaf), unseen -> new ArrayList<>());
        ColumnMetaData chunk = metadataOf(group.getColumns().get(leaf));
        column.add(new ByteRange(startOf(chunk), chunk.getTotal_compressed_size()));
        if (chunk.isSetBloom_filter_offset()) {
          column.add(bloomFilter(chunk, starts));
          separable &= chunk.isSetBloom_filter_length();
        }
      }
    }
    Map<Integer, FilePart> parts = new HashMap<>();
    for (Map.Entry<Integer, List<ByteRange>> column : ranges.entrySet()) {
      List<ByteRange> ordered =
          column.getValue().stream().sorted(Comparator.comparingLong(ByteRange::offset)).toList();
      requireInside(ordered, footerStart + footer.length);
      parts.put(column.getKey(), new FilePart(copy, column.getKey(), ordered));
    }
    return new FileLayout(
        copy, parts, footer, footerStart, separable ? new RowGroups(metadata) : null);
  }

  /** Returns, for each schema leaf in order, the field ID of its top-level column, or BASE. */
  private static List<Integer> columnsOfLeaves(List<SchemaElement> schema) {
    List<Integer> leaves = new ArrayList<>();
    int next = 1; // skip the schema root
    while (next < schema.size()) {
      SchemaElement column = schema.get(next);
      int id = column.isSetField_id() ? column.getField_id() : FilePart.BASE;
      int open = 1;
      while (open > 0 && next < schema.size()) {
        int children = schema.get(next++).getNum_children();
        open += children - 1;
        if (children == 0) {
          leaves.add(id);
        }
      }
    }
    return leaves;
  }

  private static ColumnMetaData metadataOf(ColumnChunk chunk) throws IOException {
    if (!chunk.isSetMeta_data() || chunk.isSetFile_path()) {
      throw new IOException("a column chunk is encrypted or in another file");
    }
    return chunk.getMeta_data();
  }

  /** Some writers set the dictionary page offset to 0 when there is no dictionary. */
  private static long startOf(ColumnMetaData chunk) {
    long data = chunk.getData_page_offset();
    return chunk.isSetDictionary_page_offset() && chunk.getDictionary_page_offset() > 0
        ? Math.min(chunk.getDictionary_page_offset(), data)
        : data;
  }

  /** Returns the start offsets of all column chunks, Bloom filters and the footer. */
  private static NavigableSet<Long> starts(FileMetaData metadata, long footerStart)
      throws IOException {
    NavigableSet<Long> starts = new TreeSet<>(List.of(footerStart));
    for (RowGroup group : metadata.getRow_groups()) {
      for (ColumnChunk column : group.getColumns()) {
        ColumnMetaData chunk = metadataOf(column);
        starts.add(startOf(chunk));
        if (chunk.isSetBloom_filter_offset()) {
          starts.add(chunk.getBloom_filter_offset());
        }
      }
    }
    return starts;
  }

  /** Old writers omit the Bloom filter length; the filter then extends to the next known offset. */
  private static ByteRange bloomFilter(ColumnMetaData chunk, NavigableSet<Long> starts)
      throws IOException {
    long offset = chunk.getBloom_filter_offset();
    Long next = starts.higher(offset);
    if (next == null) {
      throw new IOException("a Bloom filter starts after the footer");
    }
    return new ByteRange(
        offset, chunk.isSetBloom_filter_length() ? chunk.getBloom_filter_length() : next - offset);
  }

  private static void requireInside(List<ByteRange> ranges, long size) throws IOException {
    for (ByteRange range : ranges) {
      if (range.offset() < 0 || range.length() < 0 || range.end() > size) {
        throw new IOException("the footer refers to bytes outside the file");
      }
    }
  }

  /**
   * Returns the parts needed to read the given columns, skipping columns that the file lacks.
   *
   * @param columns field IDs, or null for all columns
   */
  List<FilePart> parts(@Nullable Collection<Integer> columns) {
    if (columns == null) {
      return List.copyOf(parts.values());
    }
    List<FilePart> needed = new ArrayList<>();
    needed.add(parts.get(FilePart.BASE));
    for (Integer column : columns) {
      FilePart part = parts.get(column);
      if (part != null) {
        needed.add(part);
      }
    }
    return needed;
  }

  /** Returns the range's bytes if it lies in the footer, which is in memory; otherwise null. */
  byte @Nullable [] readFromFooter(ByteRange range) {
    int from = Math.toIntExact(Math.max(-1, range.offset() - footerStart));
    return from < 0 || range.length() == 0
        ? null
        : Arrays.copyOfRange(footer, from, Math.toIntExact(from + range.length()));
  }

  /** Returns the approximate heap size in bytes. */
  int weight() {
    int ranges = parts.values().stream().mapToInt(part -> part.ranges().size()).sum();
    int unpacked = rowGroups == null ? 0 : HEAP_EXPANSION * footer.length;
    return footer.length + unpacked + 32 * ranges + 64 * parts.size();
  }
}
