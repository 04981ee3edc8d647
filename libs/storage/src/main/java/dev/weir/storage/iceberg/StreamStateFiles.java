package dev.weir.storage.iceberg;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.util.LocationUtil;

/**
 * The Parquet files that hold a table's tombstones and rejected rows. No snapshot references them,
 * so other engines ignore them. A table property lists them by name, which makes them part of a
 * commit and independent of the table's location. Immutable.
 *
 * @param tombstoneColumns identifies the key and version columns that the tombstones refer to
 * @param sweptEpochMillis when unreferenced files were last deleted
 */
public record StreamStateFiles(
    String tombstoneColumns,
    List<Entry> tombstones,
    List<Entry> rejectedRows,
    long sweptEpochMillis) {
  /** The table property that holds this record as JSON. */
  public static final String PROPERTY = "weir.stream.state-files";

  /** The state of a table without the property. */
  public static final StreamStateFiles NONE = new StreamStateFiles("", List.of(), List.of(), 0);

  /** Any Iceberg client can set the property, so a name must not lead out of the directory. */
  private static final Pattern NAME = Pattern.compile("[\\p{XDigit}-]{36}\\.parquet");

  private static final int PAGE = 1_000;

  /**
   * One file.
   *
   * @param expires when its last row expires, in epoch milliseconds; it may be deleted from then on
   * @param highest the highest version of its tombstones, or the highest number of its rejected
   *     rows
   */
  public record Entry(String name, long rows, long bytes, long expires, long highest) {
    public Entry {
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException("not the name of a state file: " + name);
      }
    }

    public String location(String tableLocation) {
      return directory(tableLocation) + name;
    }
  }

  public StreamStateFiles {
    Objects.requireNonNull(tombstoneColumns);
    tombstones = List.copyOf(tombstones);
    rejectedRows = List.copyOf(rejectedRows);
  }

  /**
   * Reads the state from a table's properties.
   *
   * @throws WeirException CORRUPT_DATA_FILE if a client has overwritten the property
   */
  public static StreamStateFiles of(Map<String, String> properties) {
    String json = properties.get(PROPERTY);
    try {
      return json == null
          ? NONE
          : Objects.requireNonNullElse(
              JsonMappers.LENIENT.readValue(json, StreamStateFiles.class), NONE);
    } catch (JsonProcessingException invalid) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "the table property " + PROPERTY + " is invalid",
          "Remove the property with an Iceberg client. This discards the table's tombstones and"
              + " rejected rows.",
          invalid);
    }
  }

  public String toJson() {
    return JsonMappers.LENIENT.valueToTree(this).toString();
  }

  /** Returns the files of both kinds, including expired files. */
  public Stream<Entry> entries() {
    return Stream.concat(tombstones.stream(), rejectedRows.stream());
  }

  /** Returns the locations of a table's unexpired files; none if the property is invalid. */
  public static List<String> locations(TableMetadata table) {
    long now = System.currentTimeMillis();
    try {
      return of(table.properties())
          .entries()
          .filter(file -> file.expires() > now)
          .map(file -> file.location(table.location()))
          .toList();
    } catch (WeirException invalid) {
      return List.of();
    }
  }

  /**
   * Lists a table's expired files, and the unreferenced files that were written before {@code
   * cutoff}. Lists none if the property is invalid.
   */
  public static List<ObjectInfo> findObsolete(
      ObjectStore store, TableMetadata table, Instant cutoff) {
    try {
      return of(table.properties()).findObsolete(store, table.location(), cutoff);
    } catch (WeirException invalid) {
      return List.of();
    }
  }

  /** Like {@link #findObsolete(ObjectStore, TableMetadata, Instant)}, for this state. */
  public List<ObjectInfo> findObsolete(ObjectStore store, String tableLocation, Instant cutoff) {
    String prefix = store.keyOf(directory(tableLocation) + "x");
    String directory = prefix.substring(0, prefix.length() - 1);
    Map<String, Long> expiry =
        entries()
            .collect(Collectors.toMap(file -> directory + file.name(), Entry::expires, Math::max));
    long now = System.currentTimeMillis();
    List<ObjectInfo> obsolete = new ArrayList<>();
    List<ObjectInfo> page = List.of();
    do {
      String after = page.isEmpty() ? "" : page.getLast().key();
      page = UncheckedIo.call(() -> store.list(directory, after, PAGE));
      for (ObjectInfo file : page) {
        Long expires = expiry.get(file.key());
        if (NAME.matcher(file.key().substring(directory.length())).matches()
            && (expires == null
                ? file.modifiedEpochMillis() <= cutoff.toEpochMilli()
                : expires <= now)) {
          obsolete.add(file);
        }
      }
    } while (page.size() == PAGE);
    return obsolete;
  }

  private static String directory(String tableLocation) {
    return LocationUtil.stripTrailingSlash(tableLocation) + "/stream/state/";
  }
}
