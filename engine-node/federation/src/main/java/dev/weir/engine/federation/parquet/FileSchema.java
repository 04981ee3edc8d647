package dev.weir.engine.federation.parquet;

import dev.weir.engine.analyzer.resolve.ForeignTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.types.Types.StructType;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;

/**
 * The schema of a Parquet file in the form that an Iceberg writer gives it: each field has an ID,
 * and each list has three levels. Only required levels are added, so the repetition and definition
 * levels in the file's pages keep their meaning.
 *
 * @param elements the flattened schema for the file's footer
 */
record FileSchema(StructType columns, List<SchemaElement> elements) {
  private static final int DEPTH_MAX = 100;

  private record Node(SchemaElement element, List<Node> children) {
    boolean isRepeated() {
      return element.getRepetition_type() == FieldRepetitionType.REPEATED;
    }

    boolean hasRepeatedChild() {
      return children.size() == 1 && children.getFirst().isRepeated();
    }

    boolean is(ConvertedType converted, LogicalType._Fields logical) {
      return element.getConverted_type() == converted
          || (element.isSetLogicalType() && element.getLogicalType().isSet(logical));
    }

    boolean hasInt96() {
      return element.getType() == org.apache.parquet.format.Type.INT96
          || children.stream().anyMatch(Node::hasInt96);
    }

    Node asElement() {
      return new Node(
          element.deepCopy().setName("element").setRepetition_type(FieldRepetitionType.REQUIRED),
          children);
    }
  }

  /**
   * Converts the schema in a footer.
   *
   * @throws IllegalArgumentException if it is malformed or has ambiguous names
   */
  static FileSchema of(List<SchemaElement> stored) {
    Node root = parse(stored.iterator(), 0);
    List<SchemaElement> elements = new ArrayList<>(List.of(root.element()));
    return new FileSchema(struct(root, FieldIds.FILE, elements), elements);
  }

  private static Node parse(Iterator<SchemaElement> stored, int depth) {
    if (depth > DEPTH_MAX || !stored.hasNext()) {
      throw new IllegalArgumentException("its schema is incomplete or nested too deeply");
    }
    SchemaElement element = stored.next();
    element.unsetField_id();
    List<Node> children = new ArrayList<>();
    for (int i = 0; i < element.getNum_children(); i++) {
      children.add(parse(stored, depth + 1));
    }
    return new Node(element, children);
  }

  private static StructType struct(Node node, int id, List<SchemaElement> out) {
    List<NestedField> fields = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Node child : node.children()) {
      String name = child.element().getName();
      if (name.isEmpty() || !names.add(FieldIds.fold(name))) {
        throw new IllegalArgumentException("the column name '" + name + "' is empty or repeated");
      }
      fields.add(field(child, id, name, out));
    }
    return StructType.of(fields);
  }

  private static NestedField field(Node node, int parent, String name, List<SchemaElement> out) {
    int id = FieldIds.of(parent, name);
    Type type = convert(node, id, out);
    // The scan checks only top-level nanoseconds for digits that it would lose.
    boolean lossy = parent != FieldIds.FILE && type instanceof Types.TimestampNanoType;
    return NestedField.optional(
        id,
        name,
        lossy ? LeafTypes.UNREADABLE : type,
        node.hasInt96() ? ForeignTable.INT96_COMMENT : null);
  }

  private static Type convert(Node node, int id, List<SchemaElement> out) {
    SchemaElement element = node.element();
    if (node.isRepeated()) {
      out.add(
          group(element.getName(), FieldRepetitionType.REQUIRED, 1)
              .setConverted_type(ConvertedType.LIST)
              .setField_id(id));
      return list(node.asElement(), id, out);
    }
    out.add(element.setField_id(id));
    if (node.children().isEmpty()) {
      return LeafTypes.of(element);
    }
    if (node.hasRepeatedChild() && node.is(ConvertedType.LIST, LogicalType._Fields.LIST)) {
      return list(elementOf(node), id, out);
    }
    if (isMap(node)) {
      element.setConverted_type(ConvertedType.MAP);
      return map(node.children().getFirst().children(), id, out);
    }
    StructType struct = struct(node, id, out);
    return element.isSetLogicalType() || element.isSetConverted_type()
        ? LeafTypes.UNREADABLE
        : struct;
  }

  /** Applies the backward-compatibility rules for lists of the Parquet format's LogicalTypes.md. */
  private static Node elementOf(Node list) {
    Node repeated = list.children().getFirst();
    String name = repeated.element().getName();
    boolean twoLevels =
        repeated.children().size() != 1
            || repeated.hasRepeatedChild()
            || name.equals("array")
            || name.equals(list.element().getName() + "_tuple");
    return twoLevels ? repeated.asElement() : repeated.children().getFirst();
  }

  private static Type list(Node element, int id, List<SchemaElement> out) {
    out.add(group("list", FieldRepetitionType.REPEATED, 1));
    NestedField field = field(element, id, "element", out);
    return Types.ListType.ofOptional(field.fieldId(), field.type());
  }

  private static boolean isMap(Node node) {
    return (node.is(ConvertedType.MAP, LogicalType._Fields.MAP)
            || node.element().getConverted_type() == ConvertedType.MAP_KEY_VALUE)
        && node.hasRepeatedChild()
        && node.children().getFirst().children().size() == 2;
  }

  private static Type map(List<Node> entry, int id, List<SchemaElement> out) {
    out.add(group("key_value", FieldRepetitionType.REPEATED, 2));
    NestedField key = field(entry.getFirst(), id, "key", out);
    NestedField value = field(entry.getLast(), id, "value", out);
    return Types.MapType.ofOptional(key.fieldId(), value.fieldId(), key.type(), value.type());
  }

  private static SchemaElement group(String name, FieldRepetitionType repetition, int children) {
    return new SchemaElement(name).setRepetition_type(repetition).setNum_children(children);
  }
}
