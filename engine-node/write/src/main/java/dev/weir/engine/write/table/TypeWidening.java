package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.TypeName;
import dev.weir.types.IcebergTypeMapping;
import dev.weir.types.SqlType;
import dev.weir.types.SqlTypeNames;
import dev.weir.types.Storage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;

/**
 * Plans a change of a column's type. Only Iceberg's widenings are allowed, because they need no
 * rewrite and every engine reads the old files correctly. Stateless.
 */
public final class TypeWidening {

  private TypeWidening() {}

  /**
   * Returns the new types by field ID, including those of nested fields. Empty if the column
   * already has the type.
   *
   * @throws WeirException TYPE_MISMATCH if the change is not a widening
   */
  public static Map<Integer, Type.PrimitiveType> plan(Types.NestedField column, TypeName declared) {
    Type target = IcebergTypeMapping.declared(column.name(), declared, new AtomicInteger());
    Map<Integer, Type.PrimitiveType> changes = new LinkedHashMap<>();
    if (isLimited(declared) || !widen(column, target, changes)) {
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          "cannot change the column "
              + column.name()
              + " from "
              + SqlTypeNames.of(column.type())
              + " to "
              + declared.name()
              + " without USING",
          "Specify the conversion with USING, or add a column, fill it with UPDATE, then drop the old column.");
    }
    return changes;
  }

  /** Returns whether a change between two scalar types needs a rewrite that casts the values. */
  public static boolean needsCast(Types.NestedField column, TypeName declared) {
    Type target = IcebergTypeMapping.declared(column.name(), declared, new AtomicInteger());
    return column.type().isPrimitiveType()
        && target.isPrimitiveType()
        && !isLimited(declared)
        && !TypeUtil.isPromotionAllowed(column.type(), target.asPrimitiveType());
  }

  /** Returns whether the type has limits that a table would not enforce. */
  private static boolean isLimited(TypeName type) {
    if (!type.members().isEmpty()) {
      return (type.isList() && !type.numbers().isEmpty())
          || type.members().stream().anyMatch(member -> isLimited(member.type()));
    }
    SqlType scalar = SqlType.of(type);
    return scalar.storage() instanceof Storage.Widened
        || (!type.numbers().isEmpty() && scalar != SqlType.DECIMAL && !type.kind().equals("FLOAT"));
  }

  private static boolean widen(
      Types.NestedField field, Type target, Map<Integer, Type.PrimitiveType> changes) {
    Type current = field.type();
    if (target.isPrimitiveType()) {
      if (!current.equals(target)) {
        changes.put(field.fieldId(), target.asPrimitiveType());
      }
      return TypeUtil.isPromotionAllowed(current, target.asPrimitiveType());
    }
    if (current.typeId() != target.typeId()) {
      return false;
    }
    List<Types.NestedField> before = current.asNestedType().fields();
    List<Types.NestedField> after = target.asNestedType().fields();
    if (before.size() != after.size()) {
      return false;
    }
    for (int i = 0; i < before.size(); i++) {
      int changed = changes.size();
      boolean widened =
          before.get(i).name().equalsIgnoreCase(after.get(i).name())
              && widen(before.get(i), after.get(i).type(), changes);
      // Iceberg does not allow changes to the keys of a map.
      if (!widened || (current.isMapType() && i == 0 && changes.size() > changed)) {
        return false;
      }
    }
    return true;
  }
}
