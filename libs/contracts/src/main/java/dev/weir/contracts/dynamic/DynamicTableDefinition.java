package dev.weir.contracts.dynamic;

import dev.weir.contracts.caller.Caller;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a dynamic table, stored as a record in meta. The table only refers to it by
 * {@link #ID_PROPERTY}. Any Iceberg client can set that property, so a definition applies only to
 * the table that it names. Immutable.
 *
 * @param id random; CREATE OR REPLACE assigns a new ID
 */
public record DynamicTableDefinition(
    String id, Target target, Query query, Schedule schedule, Author author) {
  /** The kind of the records in meta. A record's name is the definition's ID. */
  public static final String KIND = "dynamic-table";

  /** The table property that marks a dynamic table and holds the ID of its definition. */
  public static final String ID_PROPERTY = "weir.dynamic.id";

  /**
   * The table that stores the rows.
   *
   * @param uuid null until the table's creation is known to have committed
   * @param createdByMillis the epoch time after which the creation can no longer commit
   */
  public record Target(
      List<String> namespace, String name, @Nullable String uuid, long createdByMillis) {}

  /** The query, with the default namespace and time zone of the session that defined it. */
  public record Query(String sql, String defaultNamespace, String timeZone) {}

  /**
   * When and where refreshes run.
   *
   * @param cluster the ComputeCluster; null for the default cluster
   */
  public record Schedule(long targetLagMillis, @Nullable String cluster, boolean suspended) {}

  /** The user whose privileges refreshes have; the components are those of a {@code Caller}. */
  public record Author(String id, String name, List<String> limitedBy) {
    /** Returns the caller as an author. */
    public static Author of(Caller caller) {
      return new Author(caller.id(), caller.principal(), caller.limitedBy());
    }

    /** Returns an author with only the privileges that the caller has too. */
    public Author restrictedTo(Caller caller) {
      return caller.admin()
          ? this
          : new Author(
              id,
              name,
              Stream.of(limitedBy, List.of(caller.id()), caller.limitedBy())
                  .flatMap(List::stream)
                  .filter(limit -> !limit.equals(id))
                  .distinct()
                  .toList());
    }
  }

  /** Returns whether a value of {@link #ID_PROPERTY} has the form of an ID. */
  public static boolean isId(String value) {
    return value.matches("[0-9a-f-]{36}");
  }

  /** Returns whether the definition is for the table with this name and UUID. */
  public boolean isFor(List<String> namespace, String name, String uuid) {
    return target.namespace().equals(namespace)
        && target.name().equals(name)
        && (target.uuid() == null || target.uuid().equals(uuid));
  }

  /** Returns a copy for the table with this name and UUID. */
  public DynamicTableDefinition boundTo(List<String> namespace, String name, String uuid) {
    Target bound = new Target(namespace, name, uuid, target.createdByMillis());
    return new DynamicTableDefinition(id, bound, query, schedule, author);
  }

  /** Returns a copy with another schedule and author. */
  public DynamicTableDefinition with(Schedule newSchedule, Author newAuthor) {
    return new DynamicTableDefinition(id, target, query, newSchedule, newAuthor);
  }
}
