package dev.weir.engine.protocol.postgres.wire;

import java.util.List;

/**
 * The formats of a statement's parameters or result columns.
 *
 * @param binary empty if all are text, one entry for all of them, or one entry for each
 */
public record Formats(List<Boolean> binary) {
  public static final Formats TEXT = new Formats(List.of());
  public static final Formats BINARY = new Formats(List.of(true));

  public boolean isBinary(int index) {
    return !binary.isEmpty() && binary.get(binary.size() == 1 ? 0 : index);
  }

  /**
   * Checks that there is a format for each of {@code count} values.
   *
   * @throws PgException PROTOCOL_VIOLATION
   */
  public void requireCount(int count) {
    if (binary.size() > 1 && binary.size() != count) {
      throw PgException.protocolViolation(
          "the Bind message has " + binary.size() + " formats for " + count + " values");
    }
  }
}
