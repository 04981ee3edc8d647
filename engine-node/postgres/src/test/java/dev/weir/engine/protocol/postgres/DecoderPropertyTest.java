package dev.weir.engine.protocol.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.protocol.postgres.type.ValueDecoder;
import dev.weir.engine.protocol.postgres.wire.Frame;
import dev.weir.engine.protocol.postgres.wire.FrameDecoder;
import dev.weir.engine.protocol.postgres.wire.FrontendMessage;
import dev.weir.engine.protocol.postgres.wire.MessageParser;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.types.PgType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/**
 * Feeds valid, damaged and random bytes to the decoders. The only failure that they may have is a
 * {@link PgException}, which reaches the client as an error.
 */
class DecoderPropertyTest {
  private static final String SEED = "7432";
  private static final short ONE = 1;

  private static final List<byte[]> MESSAGES =
      List.of(
          TestingPgClient.message('Q', "SELECT 'é'"),
          TestingPgClient.message('P', "s", "SELECT $1", ONE, 23),
          TestingPgClient.message('B', "p", "s", ONE, ONE, (short) 2, 4, 7, -1, ONE, ONE),
          TestingPgClient.message('D', 'P', "p"),
          TestingPgClient.message('E', "p", 10),
          TestingPgClient.message('C', 'S', "s"),
          TestingPgClient.message('d', (Object) new byte[300]),
          TestingPgClient.message('f', "reason"),
          TestingPgClient.message('p', "token"),
          TestingPgClient.message('S'),
          TestingPgClient.message('X'));

  private static final byte[] STARTUP =
      TestingPgClient.message('\0', 3 << 16, "user", "u", "options", "-c a.b=c\\ d --e.f=g", "");

  private static final List<byte[]> VALUES =
      Stream.concat(
              Stream.of(
                      "-12.5e3",
                      "1e2147483647",
                      "2024-02-29 10:00:00.5+05:30 BC",
                      "\\x00ff",
                      "a\\001",
                      "{1,\"a\\\"b\",NULL, c }")
                  .map(text -> text.getBytes(StandardCharsets.UTF_8)),
              Stream.of(
                      "7fffffff",
                      "7ffffffffffffffe",
                      "000200004000000300010002",
                      "00000000000000010000000200000003",
                      "00000001000000010000001700000002000000010000000400000007ffffffff")
                  .map(HexFormat.of()::parseHex))
          .toList();

  @Provide
  Arbitrary<List<byte[]>> messages() {
    return Arbitraries.of(MESSAGES).list().ofMaxSize(8);
  }

  @Property(seed = SEED, tries = 300)
  void shouldDecodeTheSameMessagesHoweverTheBytesArrive(
      @ForAll("messages") List<byte[]> messages, @ForAll long seed) {
    List<Frame> frames = new ArrayList<>();

    decode(stream(messages), new Random(seed), frames);

    assertThat(
            frames.stream().skip(1).map(f -> TestingPgClient.message(f.type(), (Object) f.body())))
        .containsExactlyElementsOf(messages);
    frames.forEach(MessageParser::parse);
  }

  @Property(seed = SEED, tries = 3_000)
  void shouldRefuseDamagedMessagesWithinTheSizeLimit(
      @ForAll("messages") List<byte[]> messages, @ForAll long seed) {
    Random random = new Random(seed);
    List<Frame> frames = new ArrayList<>();

    failsCleanly(() -> decode(damage(stream(messages), random), random, frames));

    for (Frame frame : frames) {
      failsCleanly(
          () -> {
            if (MessageParser.parse(frame) instanceof FrontendMessage.Startup startup) {
              assertThat(StartupRequest.of(startup.parameters()).database()).isNotNull();
            }
          });
    }
  }

  @Property(seed = SEED, tries = 1_000)
  void shouldRefuseRandomBodies(@ForAll @Size(max = 40) byte[] body) {
    for (char type : "\0QPBDECSHXFdcfp".toCharArray()) {
      failsCleanly(() -> assertThat(MessageParser.parse(new Frame(type, body))).isNotNull());
    }
  }

  @Property(seed = SEED, tries = 500)
  void shouldRefuseDamagedValuesOfEveryType(@ForAll long seed) {
    Random random = new Random(seed);
    ValueDecoder decoder = new ValueDecoder(ZoneId.of("Europe/Oslo"), SqlDialect.POSTGRESQL);
    byte[] value = damage(VALUES.get(random.nextInt(VALUES.size())), random);

    for (PgType type : PgType.values()) {
      for (boolean binary : new boolean[] {false, true}) {
        failsCleanly(
            () -> assertThat(decoder.decode(value, type, binary).text()).hasSizeLessThan(1_000));
      }
    }
  }

  private static byte[] stream(List<byte[]> messages) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(STARTUP);
    messages.forEach(bytes::writeBytes);
    return bytes.toByteArray();
  }

  /** Overwrites up to three bytes, and sometimes truncates. */
  private static byte[] damage(byte[] original, Random random) {
    byte[] bytes = original.clone();
    byte[] extremes = {0, 1, 0x7F, (byte) 0x80, (byte) 0xFF, (byte) random.nextInt()};
    for (int left = random.nextInt(4); left > 0; left--) {
      bytes[random.nextInt(bytes.length)] = extremes[random.nextInt(extremes.length)];
    }
    return random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
  }

  /** Feeds the bytes in pieces of random length, as a client that has not signed in. */
  private static void decode(byte[] bytes, Random random, List<Frame> frames) {
    FrameDecoder decoder =
        new FrameDecoder(length -> assertThat(length).isBetween(0, FrameDecoder.SIGN_IN_BYTES_MAX));
    ByteBuf all = Unpooled.wrappedBuffer(bytes);
    while (all.isReadable()) {
      ByteBuf piece = all.readSlice(Math.min(all.readableBytes(), 1 + random.nextInt(40)));
      for (Frame frame = decoder.next(piece); frame != null; frame = decoder.next(piece)) {
        frames.add(frame);
        decoder.startupEnded();
      }
      assertThat(piece.isReadable()).isFalse();
    }
  }

  private static void failsCleanly(Runnable decoding) {
    try {
      decoding.run();
    } catch (PgException refused) {
      assertThat(refused.state()).isNotEqualTo(SqlState.INTERNAL_ERROR);
    }
  }
}
