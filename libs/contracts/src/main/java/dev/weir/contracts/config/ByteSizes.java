package dev.weir.contracts.config;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses sizes in bytes. As in Kubernetes and DuckDB, {@code 1G} and {@code 1GB} are decimal, and
 * {@code 1Gi} and {@code 1GiB} are binary. Case is ignored.
 */
public final class ByteSizes {
  private static final String PREFIXES = "KMGTP";
  private static final Pattern SIZE =
      Pattern.compile("([+-]?[0-9]{1,30}(?:\\.[0-9]{1,30})?)\\s*(?:([KMGTP])(I)?)?B?");

  private ByteSizes() {}

  /** Returns the number of whole bytes; empty if the text is not a size or exceeds a long. */
  public static OptionalLong parse(String text) {
    Matcher size = SIZE.matcher(text.strip().toUpperCase(Locale.ROOT));
    if (!size.matches()) {
      return OptionalLong.empty();
    }
    int power = size.group(2) == null ? 0 : PREFIXES.indexOf(size.group(2)) + 1;
    BigDecimal unit = BigDecimal.valueOf(size.group(3) == null ? 1000 : 1024).pow(power);
    BigInteger bytes = new BigDecimal(size.group(1)).multiply(unit).toBigInteger();
    return bytes.bitLength() < Long.SIZE
        ? OptionalLong.of(bytes.longValue())
        : OptionalLong.empty();
  }
}
