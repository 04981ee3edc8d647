package dev.weir.contracts.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The permissions with which an output (rows, an error message, an image) was produced. It is
 * stored with the output, and {@code OutputGuard} compares it with the permissions of each viewer.
 *
 * @param sources the tables and views that were read
 * @param producer null if the output depends only on the sources; otherwise the user for whom it
 *     was produced, as for SHOW GRANTS or {@code information_schema}
 */
public record OutputAccess(List<Source> sources, @Nullable Producer producer) {
  /**
   * A table or view that was read to produce the output.
   *
   * @param namespace the levels of its namespace
   * @param uuid distinguishes it from a later table or view of the same name
   * @param restriction hash of the access policy under which it was read; empty if the policy had
   *     no row filter and no column mask
   * @param version null in an output that an earlier release stored
   * @param snapshots null unless the policy reads tables or the current time
   */
  public record Source(
      List<String> namespace,
      String name,
      String uuid,
      String restriction,
      @Nullable Version version,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Snapshots snapshots) {
    /** Converts a table or view that the meta service returned. */
    public static Source of(Relation relation, int schemaId, @Nullable Snapshots snapshots) {
      return new Source(
          List.copyOf(relation.getName().getNamespaceList()),
          relation.getName().getName(),
          relation.getUuid(),
          restrictionOf(relation.getPolicy()),
          new Version(Version.fileOf(relation), schemaId),
          snapshots);
    }

    private Source withStart(Start start) {
      return snapshots == null
          ? this
          : new Source(
              namespace,
              name,
              uuid,
              restriction,
              version,
              new Snapshots(snapshots.table(), snapshots.policySources(), start));
    }

    /** Returns the {@link #restriction} of a read under this policy. */
    public static String restrictionOf(Policy policy) {
      return policy.getRowFiltersCount() + policy.getColumnMasksCount() == 0
          ? ""
          : policy.getHash();
    }
  }

  /**
   * The IDs of the snapshots on which a policy was evaluated. A snapshot that cannot be read again
   * with the same columns is absent.
   *
   * @param table of the filtered table; null for other kinds of relation
   * @param policySources of the subqueries' tables, by table UUID
   * @param start null if it was not recorded
   */
  public record Snapshots(
      @Nullable Long table,
      Map<String, Long> policySources,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Start start) {
    /** Stands for a table that had no snapshot. */
    public static final long EMPTY = -1;
  }

  /** The time at which a query was submitted, and the ID of its session's time zone. */
  public record Start(long epochMillis, String timeZone) {}

  /**
   * The state of a source when it was read.
   *
   * @param metadataFile the name of its Iceberg metadata file
   * @param schemaId the current schema in that file
   */
  public record Version(String metadataFile, int schemaId) {
    /** Returns whether the relation has had no commit since. */
    public boolean matches(Relation relation) {
      return metadataFile.equals(fileOf(relation));
    }

    private static String fileOf(Relation relation) {
      String location = relation.getMetadataLocation();
      return location.substring(location.lastIndexOf('/') + 1);
    }
  }

  /**
   * The user who produced an output, with the revisions of their roles. The fields are those of
   * {@link Caller}.
   *
   * @param attributesDigest null if the user had no attributes
   */
  public record Producer(
      String id,
      boolean admin,
      Map<String, Long> roleRevisions,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String attributesDigest) {
    private static @Nullable String digestOf(Caller caller) {
      return caller.attributes().isEmpty() ? null : UserAttributes.digest(caller.attributes());
    }

    /**
     * Returns whether a viewer who is no administrator is this user and has lost no permission
     * since.
     */
    public boolean matches(Caller viewer) {
      return !admin
          && viewer.id().equals(id)
          && Objects.equals(attributesDigest, digestOf(viewer))
          && viewer.roleRevisions().entrySet().containsAll(roleRevisions.entrySet());
    }
  }

  /** Requires no permissions. Used for an output that contains no table data. */
  public static final OutputAccess PUBLIC = new OutputAccess(List.of(), null);

  /**
   * Returns the permissions to record for an output that is specific to the caller, because it may
   * depend on any of the caller's permissions.
   */
  public static OutputAccess personal(Caller caller) {
    return new OutputAccess(
        List.of(),
        new Producer(
            caller.id(), caller.admin(), caller.roleRevisions(), Producer.digestOf(caller)));
  }

  /** Returns a copy that records when its policies were evaluated. */
  public OutputAccess withStart(Instant time, ZoneId zone) {
    Start start = new Start(time.toEpochMilli(), zone.getId());
    return sources.stream().allMatch(source -> source.snapshots() == null)
        ? this
        : new OutputAccess(
            sources.stream().map(source -> source.withStart(start)).toList(), producer);
  }

  /**
   * Returns whether a row filter or mask read a table, whose snapshots follow a slash in its hash.
   */
  public boolean hasPolicySources() {
    return sources.stream().anyMatch(source -> source.restriction().contains("/"));
  }

  /**
   * Combines these permissions with {@code other}, for an output that is built from two outputs of
   * the same caller.
   */
  public OutputAccess and(OutputAccess other) {
    return new OutputAccess(
        Stream.concat(sources.stream(), other.sources.stream()).distinct().toList(),
        producer == null ? other.producer : producer);
  }
}
