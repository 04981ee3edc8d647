package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.stream.postgres.PgOutputMessage.Tuple;
import dev.weir.engine.stream.postgres.ReplicaLayout.Target;
import dev.weir.engine.write.segment.ChangeRow;
import dev.weir.engine.write.segment.Operation;
import dev.weir.engine.write.segment.SegmentBuilder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Adds source rows to segments. A copy and the change records have the same text form. */
final class RowConverter {
  private final List<Field> fields = new ArrayList<>();
  private final Consumer<String> onRounded;

  /**
   * A column of the source and the target.
   *
   * @param element the source's type, or the type of its elements
   */
  private record Field(String name, Type type, String element, boolean key) {}

  /**
   * @param onRounded receives the name of a column whose value lost digits
   */
  RowConverter(ReplicaLayout layout, Schema schema, Consumer<String> onRounded) {
    this.onRounded = onRounded;
    for (int i = 0; i < layout.targets().size(); i++) {
      Target target = layout.targets().get(i);
      fields.add(
          new Field(
              target.name(),
              schema.findType(target.fieldId()),
              target.sourceType().replaceFirst("^_+", ""),
              layout.source().isKey(layout.source().columns().get(i))));
    }
  }

  /** Adds a row. It may lack the last columns, which did not exist yet. */
  void add(SegmentBuilder builder, Operation operation, Tuple tuple, Supplier<String> position) {
    ChangeRow row = builder.newRow(operation);
    for (int i = 0; i < fields.size(); i++) {
      Field field = fields.get(i);
      if (operation == Operation.DELETE && !field.key()) {
        continue;
      }
      String text = i < tuple.values().size() ? tuple.values().get(i) : null;
      if (tuple.unchanged().get(i)) {
        row.setUnchanged(field.name());
      } else if (text != null && field.type().isListType()) {
        List<@Nullable Object> array =
            PostgresText.array(text, field.element().equals("box") ? ';' : ',');
        row.set(field.name(), convert(row, field, field.type(), array));
      } else {
        row.set(field.name(), convert(row, field, field.type(), text));
      }
    }
    builder.add(row, position, () -> json(tuple));
  }

  private @Nullable Object convert(ChangeRow row, Field field, Type type, @Nullable Object value) {
    if (value == null) {
      return null;
    }
    if (value instanceof List<?> != type.isListType()) {
      row.fail(
          ErrorCode.TYPE_MISMATCH,
          "the array in " + field.name() + " does not have the declared number of dimensions");
      return null;
    }
    if (value instanceof List<?> elements) {
      Type elementType = type.asListType().elementType();
      List<@Nullable Object> converted = new ArrayList<>(elements.size());
      elements.forEach(element -> converted.add(convert(row, field, elementType, element)));
      return converted;
    }
    String text = (String) value;
    if (type instanceof Types.DecimalType decimal && field.element().equals("money")) {
      return PostgresText.money(text, decimal.scale());
    }
    if (type.typeId() == Type.TypeID.DOUBLE && field.element().equals("numeric")) {
      return round(row, field, text);
    }
    // A real in a DOUBLE column must get the value that widening gives the existing rows.
    return field.element().equals("float4") && type.typeId() != Type.TypeID.STRING
        ? Float.valueOf(text)
        : text;
  }

  private double round(ChangeRow row, Field field, String text) {
    double rounded = Double.parseDouble(text);
    if (Double.isFinite(rounded)) {
      if (BigDecimal.valueOf(rounded).compareTo(new BigDecimal(text)) != 0) {
        onRounded.accept(field.name());
      }
    } else if (Character.isDigit(text.charAt(text.length() - 1))) {
      row.fail(ErrorCode.VALUE_ERROR, "the value of " + field.name() + " exceeds DOUBLE's range");
    }
    return rounded;
  }

  private String json(Tuple tuple) {
    Map<String, @Nullable String> values = new LinkedHashMap<>();
    for (int i = 0; i < tuple.values().size(); i++) {
      if (!tuple.unchanged().get(i)) {
        values.put(fields.get(i).name(), tuple.values().get(i));
      }
    }
    return JsonMappers.STRICT.valueToTree(values).toString();
  }
}
