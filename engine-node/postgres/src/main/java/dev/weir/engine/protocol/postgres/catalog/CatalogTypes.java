package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.metadata.RelationShape;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.types.PgType;
import dev.weir.types.SizedType;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Names and looks up the types that {@code pg_type} lists. Stateless. */
final class CatalogTypes {

  private static final int SCALE_BITS = 16;

  private CatalogTypes() {}

  /** Returns the type of a column. No user table has UINTEGER, which stands for {@code oid}. */
  static PgColumn column(String name, String sqlType) {
    if (SystemRelations.holdsFunction(name, sqlType)) {
      return new PgColumn(name, PgType.OID, -1);
    }
    return switch (sqlType) {
      case "UINTEGER" -> new PgColumn(name, PgType.OID, -1);
      case "UINTEGER[]" -> new PgColumn(name, PgType.OID_ARRAY, -1);
      default -> PgColumn.of(name, sqlType);
    };
  }

  /** Returns the type of a table's column, with its length or precision. */
  static PgColumn column(RelationShape.Column column) {
    SizedType sized = column.sized();
    if (sized == null) {
      return column(column.name(), column.type());
    }
    int modifier =
        switch (sized.type()) {
          case INT2 -> -1;
          case VARCHAR, BPCHAR -> sized.size() + PgColumn.MODIFIER_OFFSET;
          default -> sized.size();
        };
    return new PgColumn(column.name(), sized.type(), modifier);
  }

  /** Implements {@code format_type}. */
  static String format(long oid, int modifier) {
    PgType type = PgType.find((int) oid).orElse(null);
    if (type == null) {
      return PseudoType.find(oid).map(PseudoType::typeName).orElse(oid == 0 ? "-" : "???");
    }
    if ((type == PgType.VARCHAR || type == PgType.BPCHAR) && modifier > PgColumn.MODIFIER_OFFSET) {
      return type.displayName() + "(" + (modifier - PgColumn.MODIFIER_OFFSET) + ")";
    }
    if ((type == PgType.TIME || type == PgType.TIMESTAMP || type == PgType.TIMESTAMPTZ)
        && modifier >= 0) {
      return type.displayName().replaceFirst(" ", "(" + modifier + ") ");
    }
    if (modifier < PgColumn.MODIFIER_OFFSET
        || (type != PgType.NUMERIC && type != PgType.NUMERIC_ARRAY)) {
      return type.displayName();
    }
    int digits = modifier - PgColumn.MODIFIER_OFFSET;
    return "numeric(%d,%d)%s"
        .formatted(
            digits >> SCALE_BITS, digits % (1 << SCALE_BITS), type == PgType.NUMERIC ? "" : "[]");
  }

  /** Finds the name that {@code regtype} prints. */
  static Optional<String> findName(long oid) {
    return PgType.find((int) oid)
        .map(PgType::displayName)
        .or(() -> PseudoType.find(oid).map(PseudoType::typeName));
  }

  /** Finds a type by its internal or its SQL name. */
  static Optional<Integer> findOid(String written) {
    String name =
        written.strip().toLowerCase(Locale.ROOT).replaceAll("^pg_catalog\\.|\\([0-9, ]*\\)", "");
    return find(name).map(PgType::oid).or(() -> PseudoType.findByName(name).map(PseudoType::oid));
  }

  private static Optional<PgType> find(String name) {
    if (name.endsWith("[]")) {
      String element = name.replace("[]", "").strip();
      return find(element).flatMap(CatalogTypes::arrayOf);
    }
    return PgType.findByName(name).or(() -> PgType.findByName(name.replace("\"", "")));
  }

  static Optional<PgType> arrayOf(PgType element) {
    return Arrays.stream(PgType.values()).filter(type -> type.element() == element).findFirst();
  }
}
