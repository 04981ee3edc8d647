package dev.weir.engine.protocol.postgres.type;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.sql.TypeName;
import dev.weir.types.ArrowTypeMapping;
import dev.weir.types.PgType;
import java.util.List;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * A result column as PostgreSQL clients see it.
 *
 * @param modifier {@code atttypmod}: the precision and scale of a numeric; otherwise -1
 */
public record PgColumn(String name, PgType type, int modifier) {
  /**
   * The metadata key with which an Arrow field selects its type, by the name of a {@link PgType}
   * constant. Any vector can be sent as a string type, an integer vector as any numeric type or
   * {@code oid}, and a list vector as an array of such a type.
   */
  public static final String TYPE_KEY = "weir:postgres-type";

  /** PostgreSQL adds the size of a value's header to the modifier of a numeric. */
  public static final int MODIFIER_OFFSET = 4;

  /** Returns the column for a DuckDB type name as DESCRIBE prints it. */
  public static PgColumn of(String name, String sqlType) {
    TypeName type = TypeName.parseLenient(sqlType);
    TypeName scalar = type.isList() ? type.member(0) : type;
    List<Integer> digits = scalar.kind().equals("DECIMAL") ? scalar.numbers() : List.of();
    int modifier =
        digits.size() == 2 ? (digits.get(0) << 16 | digits.get(1)) + MODIFIER_OFFSET : -1;
    return new PgColumn(name, PgType.of(type), modifier);
  }

  public static PgColumn of(ResultColumn column) {
    return of(column.name(), column.type());
  }

  public static PgColumn of(Field field) {
    String selected = field.getMetadata().get(TYPE_KEY);
    return selected == null
        ? of(field.getName(), ArrowTypeMapping.nameOf(field))
        : new PgColumn(field.getName(), PgType.valueOf(selected), -1);
  }

  public static List<PgColumn> listOf(Schema schema) {
    return schema.getFields().stream().map(PgColumn::of).toList();
  }
}
