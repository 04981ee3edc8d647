package dev.weir.engine.protocol.postgres.catalog;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A type of PostgreSQL that occurs only in the signatures of functions. */
enum PseudoType {
  CSTRING(2275, -2),
  ANYARRAY(2277, -1),
  TRIGGER(2279, 4),
  INTERNAL(2281, 8);

  private final int oid;
  private final int length;

  PseudoType(int oid, int length) {
    this.oid = oid;
    this.length = length;
  }

  static Optional<PseudoType> find(long oid) {
    return Arrays.stream(values()).filter(type -> type.oid == oid).findFirst();
  }

  static Optional<PseudoType> findByName(String name) {
    return Arrays.stream(values()).filter(type -> type.typeName().equals(name)).findFirst();
  }

  int oid() {
    return oid;
  }

  /** Returns {@code pg_type.typlen}. */
  int length() {
    return length;
  }

  String typeName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
