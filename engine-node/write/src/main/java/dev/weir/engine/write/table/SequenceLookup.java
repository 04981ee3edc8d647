package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.parse.SequenceReference;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.Identity;
import dev.weir.sql.SequenceOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.View;

/** Resolves the names of sequences for one statement. Thread-safe. */
public record SequenceLookup(CatalogProvider catalogs, TableAccess access, QueryContext context) {
  /** The view property that identifies the counter. A replaced sequence has a new counter. */
  public static final String COUNTER = "weir.sequence.counter";

  /** Resolves the argument of a sequence function. */
  public StoredSequence require(String text) {
    SequenceReference written =
        SequenceReference.find(text)
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.SYNTAX_ERROR,
                        FunctionException.quote(text) + " is not the name of a sequence",
                        "Write 'name' or 'namespace.name'."));
    // The translation of PostgreSQL's dialect cannot map "public" in a parameter or computed name.
    return find(written)
        .or(() -> find(written.mapNamespace(SqlDialect.POSTGRESQL::namespaceOf)))
        .orElseThrow(() -> access.notFound(identifier(written), context));
  }

  /** Resolves a stored name. */
  public StoredSequence require(TableIdentifier stored) {
    return find(stored).orElseThrow(() -> access.notFound(stored, context));
  }

  private Optional<StoredSequence> find(SequenceReference reference) {
    String column = reference.column();
    return column == null
        ? find(identifier(reference))
        : access.find(identifier(reference), context).map(table -> ofColumn(table, column));
  }

  /** Finds a sequence by its stored name, or else the identity column that the name stands for. */
  public Optional<StoredSequence> find(TableIdentifier stored) {
    TableIdentifier name = TableAccess.qualified(stored, context);
    return access.find(name, context).map(this::load).or(() -> findIdentity(name));
  }

  /** Returns the stored name of the sequence, or the name of the table. */
  public static TableIdentifier identifier(SequenceReference reference) {
    TableIdentifier name = TableIdentifier.of(reference.path().toArray(String[]::new));
    return reference.column() == null
        ? TableIdentifier.of(name.namespace(), MacroNames.storedSequence(name.name()))
        : name;
  }

  /** Loads the sequence that a view stores. */
  public StoredSequence load(Relation stored) {
    TableIdentifier name = TableAccess.identifier(stored);
    String shown = MacroNames.shown(name.toString());
    View view =
        IcebergCatalogCalls.call(
            "load the sequence " + shown, () -> catalogs.views(context.caller()).loadView(name));
    SequenceOptions options =
        SequenceOptions.findStored(view.sqlFor("duckdb").sql())
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.VALUE_ERROR,
                        "the definition of the sequence " + shown + " is damaged",
                        "Run CREATE OR REPLACE SEQUENCE."));
    return new StoredSequence(
        shown,
        stored,
        options,
        new MetaCounters.Key(
            "sequence-" + view.uuid(),
            view.properties().getOrDefault(COUNTER, "0"),
            options.start()));
  }

  private Optional<StoredSequence> findIdentity(TableIdentifier stored) {
    String wanted = MacroNames.shown(stored.toString()).toLowerCase(Locale.ROOT);
    List<StoredSequence> found = new ArrayList<>();
    for (Relation relation : access.list(context.caller(), null).getRelationsList()) {
      TableIdentifier name = TableAccess.identifier(relation);
      if (relation.getKind() == RelationKind.TABLE
          && wanted.startsWith(name.toString().toLowerCase(Locale.ROOT) + "_")) {
        Table table = catalogs.loadTable(name, context.caller());
        table.schema().columns().stream()
            .flatMap(field -> ofIdentity(relation, table, field).stream())
            .filter(each -> each.name().equalsIgnoreCase(wanted))
            .forEach(found::add);
      }
    }
    if (found.size() > 1) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "several columns have a sequence named " + wanted,
          "Use pg_get_serial_sequence('table', 'column').");
    }
    return found.stream().findFirst();
  }

  private StoredSequence ofColumn(Relation relation, String column) {
    Table table = catalogs.loadTable(TableAccess.identifier(relation), context.caller());
    TableLayout layout = TableLayout.of(table);
    Types.NestedField field = layout.column(column);
    List<String> called =
        SequenceCalls.listNames(Objects.requireNonNullElse(layout.defaults().find(field), ""));
    return ofIdentity(relation, table, field)
        .or(
            () ->
                called.size() == 1
                    ? SequenceReference.find(called.getFirst())
                        .filter(name -> name.column() == null)
                        .flatMap(this::find)
                    : Optional.empty())
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "the column " + column + " has no sequence",
                    "SHOW CREATE TABLE shows the column's definition."));
  }

  private static Optional<StoredSequence> ofIdentity(
      Relation relation, Table table, Types.NestedField field) {
    return Identity.find(table.properties().get(ColumnDefaults.property(field)))
        .map(
            identity ->
                new StoredSequence(
                    Identity.sequenceName(
                        TableAccess.identifier(relation).toString(), field.name()),
                    relation,
                    identity.options(field.type().equals(Types.LongType.get())),
                    MetaCounters.Key.of(IdentityCounters.Counter.of(table, field))));
  }
}
