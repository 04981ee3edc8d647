package dev.weir.engine.stream.dynamic;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.task.Retries;
import dev.weir.engine.stream.meta.MetaRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;

/** The definitions and statuses of dynamic tables in meta. Thread-safe. */
final class DynamicTableStore {
  private static final RetryPolicy<Object> CONFLICTS = Retries.on(ErrorCode.COMMIT_CONFLICT, 10);

  private final MetaRecords records;

  /** A record's value, with the version that a conditional write requires. */
  record Versioned<T>(T value, long version) {}

  DynamicTableStore(MetaRecords records) {
    this.records = records;
  }

  List<DynamicTableDefinition> list() {
    return records.list(DynamicTableDefinition.KIND).stream()
        .map(entry -> read(entry, DynamicTableDefinition.class).value())
        .toList();
  }

  Set<String> listIds() {
    return records.list(DynamicTableDefinition.KIND).stream()
        .map(MetaRecords.Entry::name)
        .collect(Collectors.toSet());
  }

  boolean isEmpty() {
    return !records.exists(DynamicTableDefinition.KIND);
  }

  Optional<Versioned<DynamicTableDefinition>> find(String id) {
    return records
        .find(DynamicTableDefinition.KIND, id)
        .map(entry -> read(entry, DynamicTableDefinition.class));
  }

  /** Returns the definition that a table's properties refer to. It may be for another table. */
  Optional<DynamicTableDefinition> findReferenced(TableMetadata table) {
    return Optional.ofNullable(table.properties().get(DynamicTableDefinition.ID_PROPERTY))
        .filter(DynamicTableDefinition::isId)
        .flatMap(this::find)
        .map(Versioned::value);
  }

  /** Returns the definition of a table; empty if it is not a dynamic table under this name. */
  Optional<DynamicTableDefinition> findOf(TableIdentifier name, TableMetadata table) {
    List<String> namespace = List.of(name.namespace().levels());
    return findReferenced(table)
        .filter(definition -> definition.isFor(namespace, name.name(), table.uuid()))
        .map(definition -> definition.boundTo(namespace, name.name(), table.uuid()));
  }

  void create(DynamicTableDefinition definition) {
    put(DynamicTableDefinition.KIND, definition.id(), definition, MetaRecords.ABSENT);
  }

  /** Changes a definition, unless it has been deleted. */
  void update(String id, UnaryOperator<DynamicTableDefinition> change) {
    Retries.run(
        CONFLICTS,
        () ->
            find(id)
                .ifPresent(
                    stored -> putIfChanged(DynamicTableDefinition.KIND, id, stored, change)));
  }

  /** Records the table's name and UUID in its definition. */
  void bind(String id, TableIdentifier name, String uuid) {
    update(id, stored -> stored.boundTo(List.of(name.namespace().levels()), name.name(), uuid));
  }

  /**
   * Deletes a definition and its status.
   *
   * @throws WeirException COMMIT_CONFLICT if the definition has another version
   */
  void delete(String id, long version) {
    records.delete(DynamicTableStatus.KIND, id, MetaRecords.ANY);
    records.delete(DynamicTableDefinition.KIND, id, version);
  }

  Versioned<DynamicTableStatus> loadStatus(String id) {
    return records
        .find(DynamicTableStatus.KIND, id)
        .map(entry -> read(entry, DynamicTableStatus.class))
        .orElse(new Versioned<>(DynamicTableStatus.NONE, MetaRecords.ABSENT));
  }

  /** Returns all statuses by definition ID. */
  Map<String, DynamicTableStatus> listStatuses() {
    return records.list(DynamicTableStatus.KIND).stream()
        .collect(
            Collectors.toMap(
                MetaRecords.Entry::name, entry -> read(entry, DynamicTableStatus.class).value()));
  }

  /** Changes a status. Writes nothing if it stays the same or the definition has been deleted. */
  void updateStatus(String id, UnaryOperator<DynamicTableStatus> change) {
    if (find(id).isPresent()) {
      Retries.run(
          CONFLICTS, () -> putIfChanged(DynamicTableStatus.KIND, id, loadStatus(id), change));
    }
  }

  /** Replaces a status. Returns false if it has changed since it was loaded. */
  boolean replaceStatus(String id, Versioned<DynamicTableStatus> loaded, DynamicTableStatus next) {
    try {
      putIfChanged(DynamicTableStatus.KIND, id, loaded, before -> next);
      return true;
    } catch (WeirException failure) {
      if (failure.code() != ErrorCode.COMMIT_CONFLICT) {
        throw failure;
      }
      return false;
    }
  }

  private <T> void putIfChanged(
      String kind, String id, Versioned<T> stored, UnaryOperator<T> change) {
    T next = change.apply(stored.value());
    if (!next.equals(stored.value())) {
      put(kind, id, next, stored.version());
    }
  }

  private void put(String kind, String id, Object value, long version) {
    var unused = records.put(kind, id, JsonMappers.STRICT.valueToTree(value).toString(), version);
  }

  private static <T> Versioned<T> read(MetaRecords.Entry entry, Class<T> type) {
    try {
      return new Versioned<>(JsonMappers.LENIENT.readValue(entry.json(), type), entry.version());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("invalid record of the dynamic table " + entry.name(), e);
    }
  }
}
