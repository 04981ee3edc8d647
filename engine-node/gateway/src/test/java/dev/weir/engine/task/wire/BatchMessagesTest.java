package dev.weir.engine.task.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.WeirException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VectorLoader;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.junit.jupiter.api.Test;

class BatchMessagesTest {
  @Test
  void shouldSendALargeRowInPieces() throws Exception {
    byte[] value = new byte[17 << 20];
    new Random(1).nextBytes(value);
    try (BufferAllocator allocator = new RootAllocator();
        BufferAllocator small = new RootAllocator(1 << 20);
        VarBinaryVector vector = new VarBinaryVector("v", allocator);
        BatchAssembler assembler = new BatchAssembler(allocator)) {
      vector.setSafe(0, value);
      vector.setValueCount(1);
      VectorSchemaRoot row = VectorSchemaRoot.of(vector);
      List<ByteString> pieces = new ArrayList<>();

      BatchMessages.send(row, pieces::add);
      row.clear();

      assertThat(pieces).hasSize(2);
      assertThat(assembler.add(pieces.getFirst())).isNull();
      try (ArrowRecordBatch batch = assembler.add(pieces.getLast())) {
        new VectorLoader(row).load(batch);
      }
      assertThat(ByteString.copyFrom(vector.get(0)).equals(ByteString.copyFrom(value))).isTrue();
      assertThatThrownBy(() -> new BatchAssembler(small).add(pieces.getFirst()))
          .isInstanceOf(WeirException.class)
          .hasMessageContaining("no free memory");
      // Closing the allocator fails if an incomplete batch leaks.
      assertThat(assembler.add(pieces.getFirst())).isNull();
    }
  }

  @Test
  void shouldRefuseARowAboveTheLimitBeforeSendingIt() {
    try (BufferAllocator allocator = new RootAllocator();
        BigIntVector vector = new BigIntVector("v", allocator)) {
      vector.allocateNew(32 << 20);
      vector.setValueCount(32 << 20);
      List<ByteString> pieces = new ArrayList<>();

      assertThatThrownBy(() -> BatchMessages.send(VectorSchemaRoot.of(vector), pieces::add))
          .isInstanceOf(WeirException.class)
          .hasMessageContaining("limit of 256 MiB");
      assertThat(pieces).isEmpty();
    }
  }
}
