package dev.weir.contracts.meta;

import dev.weir.contracts.meta.v1.ChangedObject;
import dev.weir.contracts.meta.v1.ChangedObject.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The objects in meta that have changed in some period. Immutable.
 *
 * @param unknown whether any other object may have changed too
 * @param objects comparable with the results of this class's factory methods
 */
public record MetaChanges(boolean unknown, Set<ChangedObject> objects) {
  /** Changes that may include any object. */
  public static final MetaChanges UNKNOWN = new MetaChanges(true, Set.of());

  /** Stands for all principals, roles and namespaces. */
  public static final ChangedObject RESOLUTION = object(Kind.RESOLUTION, "");

  public MetaChanges {
    objects = Set.copyOf(objects);
  }

  /** Converts the objects of a response. */
  public static MetaChanges of(List<ChangedObject> reported) {
    return new MetaChanges(
        false,
        reported.stream()
            .map(each -> each.getKind() == Kind.RELATION ? relation(each.getName()) : each)
            .collect(Collectors.toSet()));
  }

  /**
   * Identifies the tables and views with this name, in any namespace and letter case, because a new
   * relation can change which of them a query's name means.
   */
  public static ChangedObject relation(String name) {
    return object(Kind.RELATION, name.toLowerCase(Locale.ROOT));
  }

  public static ChangedObject droppedTable(String uuid) {
    return object(Kind.DROPPED_TABLE, uuid);
  }

  public static ChangedObject record(String kind, String name) {
    return object(Kind.RECORD, name).toBuilder().setRecordKind(kind).build();
  }

  private static ChangedObject object(Kind kind, String name) {
    return ChangedObject.newBuilder().setKind(kind).setName(name).build();
  }

  public boolean isEmpty() {
    return !unknown && objects.isEmpty();
  }

  /** Returns whether any of the given objects may have changed. */
  public boolean affects(Set<ChangedObject> others) {
    return unknown || others.stream().anyMatch(objects::contains);
  }

  /** Returns whether any record of a kind may have changed. */
  public boolean affectsRecords(String kind) {
    return unknown || objects.stream().anyMatch(object -> object.getRecordKind().equals(kind));
  }
}
