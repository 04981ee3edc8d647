package dev.weir.types;

import org.apache.iceberg.types.Type;

/**
 * The way in which Iceberg tables store a {@link SqlType}, unless its column has a {@link
 * LogicalType}.
 */
public sealed interface Storage {
  /** As the equivalent Iceberg type, which is read back as the same SQL type. */
  record Native(Type type, Conversion conversion) implements Storage {}

  /** As a wider type that holds every value, so the limits of the SQL type are not enforced. */
  record Widened(Type type) implements Storage {}

  /** As a type that holds typical values. Only for columns derived from a query or a file. */
  record Approximated(Type type) implements Storage {}

  /** As an Iceberg list, map or struct of its members' types. */
  record Nested() implements Storage {}

  /** Not at all: the type occurs only in query results. */
  record Unsupported() implements Storage {}
}
