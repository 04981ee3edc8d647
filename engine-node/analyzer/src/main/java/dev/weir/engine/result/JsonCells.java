package dev.weir.engine.result;

import dev.weir.contracts.files.UncheckedIo;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;
import org.apache.arrow.vector.FieldVector;

/** Formats single values as JSON, as {@link JsonRowWriter} does. */
public final class JsonCells {
  private JsonCells() {}

  /** Returns a function from a row number to the JSON of its value. It is not thread-safe. */
  public static IntFunction<String> of(FieldVector vector) {
    JsonColumn column = JsonColumn.of(vector);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    JsonOutput out = new JsonOutput(bytes);
    return row -> {
      bytes.reset();
      column.write(row, out);
      UncheckedIo.run(out::flush);
      return bytes.toString(StandardCharsets.UTF_8);
    };
  }
}
