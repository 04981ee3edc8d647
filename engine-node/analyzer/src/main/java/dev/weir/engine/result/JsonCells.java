package dev.weir.engine.result;

import java.io.OutputStream;
import org.apache.arrow.vector.FieldVector;

/** Writes single values of a vector as JSON, as {@link JsonRowWriter} does. Not thread-safe. */
public final class JsonCells {
  /** Receives the JSON of a value in pieces, and may throw to stop a value that is too large. */
  @FunctionalInterface
  public interface Receiver {
    void receive(byte[] json, int offset, int length);
  }

  private final JsonColumn column;
  private final Target target = new Target();
  private final JsonOutput out = new JsonOutput(target);

  public JsonCells(FieldVector vector) {
    this.column = JsonColumn.of(vector);
  }

  /** Writes one value. The instance must not be used again after the receiver has thrown. */
  public void write(int row, Receiver receiver) {
    target.receiver = receiver;
    column.write(row, out);
    out.flush();
  }

  private static final class Target extends OutputStream {
    private Receiver receiver = (json, offset, length) -> {};

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] json, int offset, int length) {
      receiver.receive(json, offset, length);
    }
  }
}
