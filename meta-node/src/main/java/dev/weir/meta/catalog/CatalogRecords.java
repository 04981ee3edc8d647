package dev.weir.meta.catalog;

import com.google.protobuf.Parser;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.NamespaceRecord;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Reads and parses the catalog's records from the replicated state. */
public final class CatalogRecords {
  private CatalogRecords() {}

  /** Returns the namespace's record, or null if it does not exist. */
  public static @Nullable Versioned<NamespaceRecord> namespace(
      StateView view, String tenant, Namespace namespace) {
    return parse(
        view.find(StateKeys.namespace(tenant, List.of(namespace.levels()))),
        NamespaceRecord.parser());
  }

  /** Returns the record of a table or view, or null if it does not exist. */
  public static @Nullable Versioned<RelationRecord> relation(
      StateView view, String tenant, TableIdentifier name) {
    return relation(view, tenant, List.of(name.namespace().levels()), name.name());
  }

  /** Returns the record of a table or view, or null if it does not exist. */
  public static @Nullable Versioned<RelationRecord> relation(
      StateView view, String tenant, List<String> namespace, String name) {
    return parse(view.find(StateKeys.relation(tenant, namespace, name)), RelationRecord.parser());
  }

  /** Parses an entry from a scan over relations. */
  public static RelationRecord relationOf(StateView.Entry entry) {
    return RecordParser.parse(entry.value().value(), RelationRecord.parser());
  }

  /** Parses an entry from a scan over namespaces. */
  public static NamespaceRecord namespaceOf(StateView.Entry entry) {
    return RecordParser.parse(entry.value().value(), NamespaceRecord.parser());
  }

  /** Parses an entry from a scan over roles. */
  static RoleRecord roleOf(StateView.Entry entry) {
    return RecordParser.parse(entry.value().value(), RoleRecord.parser());
  }

  private static <T> @Nullable Versioned<T> parse(
      @Nullable Versioned<byte[]> stored, Parser<T> parser) {
    return stored == null
        ? null
        : new Versioned<>(stored.changedAt(), RecordParser.parse(stored.value(), parser));
  }
}
