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
 * Where the columns of a Parquet file are: their chunks of all row groups that the copy has, with
 * their Bloom filters. Immutable.
 */
final class FileMap {
  /** Behind the footer: its length and the magic number. */
  private static final int END_BYTES = 8;

  private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

  /** So far behind a data file is the footer that it does not have, lest both be asked for. */
  private static final long APART_BYTES = 1 << 20;

  /** Row groups as objects take about so many times of what they take in a footer. */
  private static final int UNPACKED = 6;

  private final Copy copy;
  private final Map<Integer, FilePart> parts;
  private final byte[] footer;
  private final long footerStart;
  private final @Nullable RowGroups rowGroups;

  private FileMap(
      Copy copy,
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

  /** Of a file that is not looked into: all of it is one part. */
  static FileMap whole(String location, long size) {
    Copy copy = Copy.of(location);
    FilePart all = new FilePart(copy, FilePart.BASE, List.of(new Range(0, size)));
    return new FileMap(copy, Map.of(FilePart.BASE, all), new byte[0], size, null);
  }

  /** The copy that it is about. */
  Copy copy() {
    return copy;
  }

  /** Its row groups; null when there is one, or when none could be read without the others. */
  @Nullable RowGroups rowGroups() {
    return rowGroups;
  }

  /**
   * How long the footer is, with what is behind it; -1 when this is not the end of a Parquet file.
   *
   * @param tail the last bytes of the file, 8 at least
   */
  static long footerBytes(byte[] tail) {
    ByteBuffer end =
        ByteBuffer.wrap(tail, tail.length - END_BYTES, END_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    long length = Integer.toUnsignedLong(end.getInt());
    return end.equals(ByteBuffer.wrap(MAGIC)) ? length + END_BYTES : -1;
  }

  /**
   * Of a file with that footer.
   *
   * @param footer with what is behind it
   * @throws IOException when it cannot be read, or names what is outside of the file
   */
  static FileMap of(String location, long size, byte[] footer) throws IOException {
    FileMetaData metadata = Util.readFileMetaData(new ByteArrayInputStream(footer));
    return of(Copy.of(location), metadata, footer, size - footer.length);
  }

  /** Of a copy that has only one of the row groups, at the same place. */
  FileMap only(int rowGroup) throws IOException {
    if (rowGroups == null) {
      throw new IllegalStateException("its row groups cannot be told apart");
    }
    FileMetaData metadata = rowGroups.only(rowGroup);
    byte[] bytes = RowGroups.bytes(metadata);
    ByteBuffer alone =
        ByteBuffer.allocate(bytes.length + END_BYTES)
            .order(ByteOrder.LITTLE_ENDIAN)
            .put(bytes)
            .putInt(bytes.length)
            .put(MAGIC);
    long start = footerStart + footer.length + APART_BYTES;
    return of(new Copy(copy.location(), rowGroup), metadata, alone.array(), start);
  }

  private static FileMap of(Copy copy, FileMetaData metadata, byte[] footer, long footerStart)
      throws IOException {
    Map<Integer, List<Range>> ranges = new HashMap<>();
    boolean apart = metadata.getRow_groupsSize() > 1;
    ranges.put(FilePart.BASE, new ArrayList<>(List.of(new Range(footerStart, footer.length))));
    List<Integer> columns = columnsOfLeaves(metadata.getSchema());
    NavigableSet<Long> starts = starts(metadata, footerStart);
    for (RowGroup group : metadata.getRow_groups()) {
      for (int leaf = 0; leaf < group.getColumnsSize(); leaf++) {
        List<Range> column = ranges.computeIfAbsent(columns.get(leaf), unseen -> new ArrayList<>());
        ColumnMetaData chunk = metadataOf(group.getColumns().get(leaf));
        column.add(new Range(startOf(chunk), chunk.getTotal_compressed_size()));
        if (chunk.isSetBloom_filter_offset()) {
          column.add(bloomFilter(chunk, starts));
          apart &= chunk.isSetBloom_filter_length();
        }
      }
    }
    Map<Integer, FilePart> parts = new HashMap<>();
    for (Map.Entry<Integer, List<Range>> column : ranges.entrySet()) {
      List<Range> ordered =
          column.getValue().stream().sorted(Comparator.comparingLong(Range::offset)).toList();
      requireInside(ordered, footerStart + footer.length);
      parts.put(column.getKey(), new FilePart(copy, column.getKey(), ordered));
    }
    return new FileMap(copy, parts, footer, footerStart, apart ? new RowGroups(metadata) : null);
  }

  /** For each leaf of the schema, in order: the id of the column that it is in, or BASE. */
  private static List<Integer> columnsOfLeaves(List<SchemaElement> schema) {
    List<Integer> leaves = new ArrayList<>();
    int next = 1; // behind the root, which stands for the row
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

  /** Some writers say 0 where there is no dictionary. */
  private static long startOf(ColumnMetaData chunk) {
    long data = chunk.getData_page_offset();
    return chunk.isSetDictionary_page_offset() && chunk.getDictionary_page_offset() > 0
        ? Math.min(chunk.getDictionary_page_offset(), data)
        : data;
  }

  /** Where something begins that the footer knows of, and the footer. */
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

  /** Old writers do not say how long it is: then up to whatever comes next. */
  private static Range bloomFilter(ColumnMetaData chunk, NavigableSet<Long> starts)
      throws IOException {
    long offset = chunk.getBloom_filter_offset();
    Long next = starts.higher(offset);
    if (next == null) {
      throw new IOException("a Bloom filter is behind the footer");
    }
    return new Range(
        offset, chunk.isSetBloom_filter_length() ? chunk.getBloom_filter_length() : next - offset);
  }

  private static void requireInside(List<Range> ranges, long size) throws IOException {
    for (Range range : ranges) {
      if (range.offset() < 0 || range.length() < 0 || range.end() > size) {
        throw new IOException("its footer names bytes that it does not have");
      }
    }
  }

  /**
   * The parts that a reader of some columns needs; columns that the file lacks have none.
   *
   * @param columns ids, null: all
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

  /** Bytes of the footer from that offset of the file on; null where they are not known. */
  byte @Nullable [] known(Range range) {
    int from = Math.toIntExact(Math.max(-1, range.offset() - footerStart));
    return from < 0 || range.length() == 0
        ? null
        : Arrays.copyOfRange(footer, from, Math.toIntExact(from + range.length()));
  }

  /** About how much memory it takes. */
  int weight() {
    int ranges = parts.values().stream().mapToInt(part -> part.ranges().size()).sum();
    int unpacked = rowGroups == null ? 0 : UNPACKED * footer.length;
    return footer.length + unpacked + 32 * ranges + 64 * parts.size();
  }
}
