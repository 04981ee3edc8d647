package dev.weir.engine.protocol.postgres.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;

/** Feeds random sequences of the significant characters to the reader of COPY data. */
class CopyReaderPropertyTest {

  @Property(seed = "7432", tries = 2_000)
  void shouldReturnWholeRowsOrRefuseTheData(
      @ForAll
          @StringLength(max = 30)
          @Chars({'\\', '\t', '\n', '\r', ',', '"', '.', 'N', 'x', '7', '\0', '\2', '\377'})
          String text,
      @ForAll CopyOptions.Format format)
      throws IOException {
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    if (format == CopyOptions.Format.BINARY) {
      data.writeBytes(CopyOptions.signature());
      data.writeBytes(new byte[Long.BYTES]);
    }
    data.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    CopyOptions options = CopyOptions.of(Map.of("format", format.name()), Map.of());
    List<PgColumn> columns = List.of(PgColumn.of("a", "VARCHAR"), PgColumn.of("b", "VARCHAR"));
    CopyReader reader =
        new CopyReader(new ByteArrayInputStream(data.toByteArray()), options, columns);

    try {
      int rows = 0;
      for (List<byte[]> row = reader.next(); row != null; row = reader.next()) {
        assertThat(row).hasSize(2);
        assertThat(++rows).isLessThanOrEqualTo(text.length());
      }
    } catch (PgException refused) {
      assertThat(refused.state()).isEqualTo(SqlState.BAD_COPY_FILE_FORMAT);
    }
  }
}
