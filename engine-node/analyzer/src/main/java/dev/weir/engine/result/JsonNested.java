package dev.weir.engine.result;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.LargeVarCharVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.ViewVarCharVector;
import org.apache.arrow.vector.complex.BaseListVector;
import org.apache.arrow.vector.complex.MapVector;
import org.apache.arrow.vector.complex.StructVector;
import org.apache.arrow.vector.complex.UnionVector;

/** Writes lists, structs, maps and unions as JSON. */
final class JsonNested {
  private JsonNested() {}

  static JsonColumn list(BaseListVector list) {
    JsonColumn element = JsonColumn.of(list.getChildrenFromFields().getFirst());
    return (row, out) ->
        elements(element, list.getElementStartIndex(row), list.getElementEndIndex(row), out);
  }

  static JsonColumn struct(StructVector vector) {
    List<JsonColumn> columns = new ArrayList<>();
    List<byte[]> names = new ArrayList<>();
    for (FieldVector child : vector.getChildrenFromFields()) {
      columns.add(JsonColumn.of(child));
      names.add(nameWithColon(child.getName()));
    }
    return (row, out) -> {
      out.raw('{');
      for (int i = 0; i < columns.size(); i++) {
        if (i > 0) {
          out.raw(',');
        }
        out.raw(names.get(i));
        columns.get(i).write(row, out);
        out.flushIfFull();
      }
      out.raw('}');
    };
  }

  static JsonColumn union(UnionVector vector) {
    List<FieldVector> members = vector.getChildrenFromFields();
    List<JsonColumn> columns = members.stream().map(JsonColumn::of).toList();
    return (row, out) -> {
      int type = vector.getTypeValue(row);
      if (type < 0 || type >= columns.size()) {
        out.writeNull();
      } else {
        columns.get(type).write(row, out);
      }
    };
  }

  static JsonColumn map(MapVector vector) {
    StructVector entries = (StructVector) vector.getDataVector();
    FieldVector keys = entries.getChildrenFromFields().get(0);
    JsonColumn key = JsonColumn.of(keys);
    JsonColumn value = JsonColumn.of(entries.getChildrenFromFields().get(1));
    boolean textKeys =
        keys instanceof VarCharVector
            || keys instanceof LargeVarCharVector
            || keys instanceof ViewVarCharVector;
    return (row, out) -> {
      int start = vector.getElementStartIndex(row);
      int end = vector.getElementEndIndex(row);
      out.raw('{');
      for (int i = start; i < end; i++) {
        if (i > start) {
          out.raw(',');
        }
        if (textKeys) {
          key.write(i, out);
        } else {
          new KeyText(out).write(key, i);
        }
        out.raw(':');
        value.write(i, out);
        out.flushIfFull();
      }
      out.raw('}');
    };
  }

  private static byte[] nameWithColon(String name) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    JsonOutput out = new JsonOutput(bytes);
    out.text(name);
    out.raw(':');
    out.flush();
    return bytes.toByteArray();
  }

  private static void elements(JsonColumn element, int start, int end, JsonOutput out) {
    out.raw('[');
    for (int i = start; i < end; i++) {
      if (i > start) {
        out.raw(',');
      }
      element.write(i, out);
      out.flushIfFull();
    }
    out.raw(']');
  }

  /** Writes the JSON of one map key as a string, because JSON object keys must be strings. */
  private static final class KeyText extends OutputStream {
    private final JsonOutput out;
    private boolean started;
    private boolean quoted;
    private boolean last;

    KeyText(JsonOutput out) {
      this.out = out;
    }

    void write(JsonColumn key, int row) {
      JsonOutput json = new JsonOutput(this);
      out.raw('"');
      key.write(row, json);
      last = true;
      json.flush();
      out.raw('"');
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    /** Omits the quotes of a key that is a string. The closing quote is in the last flush. */
    @Override
    public void write(byte[] json, int offset, int length) {
      int from = offset;
      if (!started) {
        started = true;
        quoted = json[offset] == '"';
        from += quoted ? 1 : 0;
      }
      out.escaped(json, from, offset + length - from - (quoted && last ? 1 : 0));
    }
  }
}
