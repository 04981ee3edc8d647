package dev.weir.engine.protocol.postgres.type;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.IntToLongFunction;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.FieldVector;

/**
 * Gives access to a vector's memory without Arrow's accessors, which check the buffer's reference
 * count and the value's validity on every read.
 */
final class VectorBytes {
  private VectorBytes() {}

  /** Returns a view that is valid for as long as the batch is. */
  static ByteBuffer of(ArrowBuf buffer) {
    return buffer.nioBuffer(0, Math.toIntExact(buffer.capacity())).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Returns the values of a vector of 64-bit numbers. */
  static IntToLongFunction longs(FieldVector vector) {
    ByteBuffer data = of(vector.getDataBuffer());
    return row -> data.getLong(row * Long.BYTES);
  }
}
