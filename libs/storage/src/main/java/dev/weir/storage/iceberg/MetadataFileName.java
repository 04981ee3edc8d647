package dev.weir.storage.iceberg;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableProperties;
import org.jspecify.annotations.Nullable;

/**
 * The table state that the name of a metadata file records. A metadata location therefore still
 * identifies the rows and columns of a table after its file is deleted; see {@link MetadataFiles}.
 *
 * <p>The name extends Iceberg's {@code version-uuid.metadata.json} with hexadecimal numbers after
 * the UUID, in the order of this record's components. The UUID has version 8 (RFC 9562) and starts
 * with the digest of the table's {@link DefinitionProperties}. Earlier releases use version 4.
 *
 * @param sequenceNumber the table's last sequence number
 * @param snapshotId the current snapshot; null if the table has none
 */
public record MetadataFileName(
    int schemaId, int specId, int sortOrderId, long sequenceNumber, @Nullable Long snapshotId) {
  private static final int HEX = 16;
  private static final String SUFFIX = "(?:\\.gz)?\\.metadata\\.json";
  private static final Pattern VERSIONED = Pattern.compile("([0-9]{1,9})-.*" + SUFFIX);
  private static final Pattern WITH_STATE =
      Pattern.compile(
          "[0-9]{1,9}-[-0-9a-f]{36}"
              + "-([0-9a-f]{1,7})".repeat(3)
              + "-([0-9a-f]{1,15})(?:-([0-9a-f]{1,16}))?"
              + SUFFIX);
  private static final Pattern WITH_DEFINITION =
      Pattern.compile("[0-9]{1,9}-([0-9a-f]{8})-[0-9a-f]{4}-8");

  /** Returns a unique file name for a version of a table's metadata. */
  public static String generate(TableMetadata table, int version) {
    Snapshot current = table.currentSnapshot();
    String codec =
        table.property(
            TableProperties.METADATA_COMPRESSION, TableProperties.METADATA_COMPRESSION_DEFAULT);
    String number = Integer.toString(version);
    return "0".repeat(Math.max(0, 5 - number.length()))
        + number
        + "-%s-%x-%x-%x-%x"
            .formatted(
                newUuid(table),
                table.currentSchemaId(),
                table.defaultSpecId(),
                table.defaultSortOrderId(),
                table.lastSequenceNumber())
        + (current == null ? "" : "-" + Long.toHexString(current.snapshotId()))
        + TableMetadataParser.getFileExtension(codec);
  }

  private static String newUuid(TableMetadata table) {
    String[] groups = UUID.randomUUID().toString().split("-", -1);
    groups[0] = DefinitionProperties.digest(table.properties());
    groups[2] = "8" + groups[2].substring(1);
    return String.join("-", groups);
  }

  /** Returns the digest of the definition in a location's file name, or empty if it has none. */
  public static Optional<String> definitionOf(String location) {
    Matcher name = WITH_DEFINITION.matcher(fileName(location));
    return name.lookingAt() ? Optional.of(name.group(1)) : Optional.empty();
  }

  /** Returns the state in a location's file name, or empty if the name records none. */
  public static Optional<MetadataFileName> parse(String location) {
    Matcher name = WITH_STATE.matcher(fileName(location));
    return name.matches()
        ? Optional.of(
            new MetadataFileName(
                Integer.parseInt(name.group(1), HEX),
                Integer.parseInt(name.group(2), HEX),
                Integer.parseInt(name.group(3), HEX),
                Long.parseLong(name.group(4), HEX),
                name.group(5) == null ? null : Long.parseUnsignedLong(name.group(5), HEX)))
        : Optional.empty();
  }

  /** Returns the version of the metadata file at a location or key, or -1 for any other file. */
  public static int versionOf(String location) {
    Matcher name = VERSIONED.matcher(fileName(location));
    return name.matches() ? Integer.parseInt(name.group(1)) : -1;
  }

  /** Returns the directory of a location or key, with a trailing slash. */
  public static String directoryOf(String location) {
    return location.substring(0, location.lastIndexOf('/') + 1);
  }

  private static String fileName(String location) {
    return location.substring(location.lastIndexOf('/') + 1);
  }
}
