package dev.weir.engine.cache.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.cache.file.RangeRequest.Slice;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class RequestPropertyTest {

  /**
   * A byte range to fetch that belongs to the column numbered {@code part}, preceded by {@code gap}
   * bytes that are not needed.
   */
  record Piece(int part, long gap, long length) {}

  @Provide
  Arbitrary<List<Piece>> pieces() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 3),
            Arbitraries.of(0L, 1L, 10_000L, 40_000L, 10_000_000L),
            Arbitraries.longs().between(0, 10L << 20))
        .as(Piece::new)
        .list()
        .ofMinSize(1)
        .ofMaxSize(30);
  }

  @Property(seed = "1")
  void shouldRequestEachByteOnceWithLittleOverhead(@ForAll("pieces") List<Piece> pieces) {
    List<List<ByteRange>> ranges =
        List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    long offset = 4;
    for (Piece piece : pieces) {
      offset += piece.gap();
      ranges.get(piece.part()).add(new ByteRange(offset, piece.length()));
      offset += piece.length();
    }
    List<FilePart> parts =
        ranges.stream().map(part -> new FilePart(LocalCopy.of("f"), 1, part)).toList();

    List<RangeRequest> requests = RangeRequest.of(parts);

    long behind = 0;
    long[] bytes = new long[parts.size()];
    for (RangeRequest request : requests) {
      assertThat(request.range().length()).isLessThanOrEqualTo(RangeRequest.BYTES_MAX);
      assertThat(request.range().offset()).isGreaterThanOrEqualTo(behind);
      behind = request.range().offset();
      for (Slice slice : request.slices()) {
        assertThat(slice.range().offset()).isGreaterThanOrEqualTo(behind);
        behind = slice.range().end();
        bytes[slice.part()] += slice.range().length();
        assertThat(RangeRequest.slices(slice.part(), parts.get(slice.part())).get(slice.number()))
            .isEqualTo(slice);
      }
      assertThat(request.range().end()).isEqualTo(behind);
    }
    for (int part = 0; part < bytes.length; part++) {
      assertThat(bytes[part]).isEqualTo(parts.get(part).bytes());
    }
  }
}
