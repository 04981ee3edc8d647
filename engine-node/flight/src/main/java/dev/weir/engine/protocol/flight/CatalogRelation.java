package dev.weir.engine.protocol.flight;

import dev.weir.contracts.query.ResultColumn;
import java.util.List;
import java.util.function.Supplier;

/**
 * A table or view as listed to Flight SQL clients.
 *
 * @param namespace namespace levels joined by dots
 * @param name the relation's name within the namespace
 * @param type {@code TABLE} or {@code VIEW}
 * @param columns loads the relation's columns
 * @param primaryKey loads the primary key column names, in order; empty for a view
 */
public record CatalogRelation(
    String namespace,
    String name,
    String type,
    Supplier<List<ResultColumn>> columns,
    Supplier<List<String>> primaryKey) {
  /** The {@code type} of a table. */
  public static final String TABLE = "TABLE";

  /** The {@code type} of a view. */
  public static final String VIEW = "VIEW";
}
