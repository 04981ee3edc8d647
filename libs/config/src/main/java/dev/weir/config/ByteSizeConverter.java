package dev.weir.config;

import dev.weir.contracts.config.ByteSizes;
import java.util.OptionalLong;
import org.eclipse.microprofile.config.spi.Converter;

/** Reads a setting as {@link ByteSizes} defines it. Quarkus's converter refuses {@code 1GiB}. */
public final class ByteSizeConverter implements Converter<OptionalLong> {
  private static final long serialVersionUID = 1;

  @Override
  public OptionalLong convert(String value) {
    OptionalLong bytes = ByteSizes.parse(value);
    if (bytes.isEmpty() && !value.isBlank()) {
      throw new IllegalArgumentException(
          "expected a size such as 1GiB, 500MB or 1048576, got \"" + value + "\"");
    }
    return bytes;
  }
}
