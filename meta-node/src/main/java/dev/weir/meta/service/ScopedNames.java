package dev.weir.meta.service;

import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Pointer;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts between the API's names and pointers and the stored forms. A stored name is the
 * namespace's levels followed by the relation's name. Stateless.
 */
final class ScopedNames {
  private ScopedNames() {}

  static List<String> of(TableName name) {
    return Scopes.isTemporary(name.getNamespaceList())
        ? List.of(Scopes.TEMPORARY, name.getName())
        : Stream.concat(name.getNamespaceList().stream(), Stream.of(name.getName())).toList();
  }

  static TableName message(List<String> name) {
    return TableName.newBuilder().addAllNamespace(parent(name)).setName(name.getLast()).build();
  }

  static List<String> parent(List<String> name) {
    return name.subList(0, name.size() - 1);
  }

  static boolean isTemporary(List<String> name) {
    return !name.isEmpty() && Scopes.isTemporary(parent(name));
  }

  /** Compares names. Those of temporary tables ignore case, so that a lookup needs no listing. */
  static boolean same(List<String> first, List<String> second) {
    return isTemporary(first) && isTemporary(second)
        ? first.getLast().equalsIgnoreCase(second.getLast())
        : first.equals(second);
  }

  static String text(List<String> name) {
    return String.join(".", name);
  }

  static Pointer pointer(RelationRecord record) {
    Pointer.Builder pointer =
        Pointer.newBuilder()
            .setView(record.getView())
            .setUuid(record.getUuid())
            .setMetadataLocation(record.getMetadataLocation());
    if (record.hasSnapshotId()) {
      pointer.setSnapshotId(record.getSnapshotId());
    }
    return pointer.build();
  }

  static RelationRecord record(Pointer pointer) {
    RelationRecord.Builder record =
        RelationRecord.newBuilder()
            .setView(pointer.getView())
            .setUuid(pointer.getUuid())
            .setMetadataLocation(pointer.getMetadataLocation());
    if (pointer.hasSnapshotId()) {
      record.setSnapshotId(pointer.getSnapshotId());
    }
    return record.build();
  }
}
