package dev.weir.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LineBatchesTest {
  @Test
  void shouldReturnCompleteLinesWhileTheInputIsOpen() throws Exception {
    PipedOutputStream producer = new PipedOutputStream();
    LineBatches batches = new LineBatches(new PipedInputStream(producer), 1);

    producer.write("skipped\na\n \nb\nc".getBytes(StandardCharsets.UTF_8));
    producer.flush();
    LineBatches.Batch first = batches.next();
    producer.write('d');
    producer.close();
    LineBatches.Batch second = batches.next();

    assertThat(first.content()).asString(StandardCharsets.UTF_8).isEqualTo("a\n \nb\n");
    assertThat(first.last()).isFalse();
    assertThat(first.lineOf(2)).isEqualTo(4);
    assertThat(second.content()).asString(StandardCharsets.UTF_8).isEqualTo("cd\n");
    assertThat(second.linesBefore()).isEqualTo(4);
    assertThat(second.last()).isTrue();
  }

  @Test
  void shouldRefuseToSkipMoreLinesThanTheInputHas() {
    LineBatches batches = new LineBatches(new ByteArrayInputStream(new byte[] {'a', '\n'}), 2);

    assertThatThrownBy(batches::next).hasMessageContaining("the channel has accepted 2");
  }
}
