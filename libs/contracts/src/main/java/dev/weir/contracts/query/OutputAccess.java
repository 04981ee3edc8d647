package dev.weir.contracts.query;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import java.util.List;
import java.util.Map;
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
   * A table or view as it was read.
   *
   * @param namespace the levels of its namespace
   * @param uuid distinguishes it from a later relation of the same name
   * @param restriction the hash of the policy; empty if it had no row filter and no column mask
   */
  public record Source(List<String> namespace, String name, String uuid, String restriction) {
    /** Converts a relation returned by meta. */
    public static Source of(Relation relation) {
      Policy policy = relation.getPolicy();
      boolean unrestricted = policy.getRowFiltersCount() == 0 && policy.getColumnMasksCount() == 0;
      return new Source(
          List.copyOf(relation.getName().getNamespaceList()),
          relation.getName().getName(),
          relation.getUuid(),
          unrestricted ? "" : policy.getHash());
    }
  }

  /**
   * The user who produced an output, with the revisions of their roles. The fields are those of
   * {@link Caller}.
   */
  public record Producer(String id, boolean admin, Map<String, Long> roleRevisions) {}

  /** The access of an output that contains no data. */
  public static final OutputAccess PUBLIC = new OutputAccess(List.of(), null);

  /** Returns the access of an output that may depend on any permission of the caller. */
  public static OutputAccess personal(Caller caller) {
    return new OutputAccess(
        List.of(), new Producer(caller.id(), caller.admin(), caller.roleRevisions()));
  }

  /**
   * Returns the access of an output that combines this output and {@code other}, both produced by
   * the same caller.
   */
  public OutputAccess and(OutputAccess other) {
    return new OutputAccess(
        Stream.concat(sources.stream(), other.sources.stream()).distinct().toList(),
        producer == null ? other.producer : producer);
  }
}
