package dev.weir.report.image;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.List;
import java.util.Locale;

/**
 * The JVM's CLDR data, for the chart script, whose engine has no {@code Intl}. A locale that the
 * JVM does not know gets the formats of the root locale. Pure functions.
 */
final class LocaleData {
  private LocaleData() {}

  /**
   * The symbols of a number format. The web UI's {@code intl.ts} declares the same fields.
   *
   * @param positive the text before and after the digits of a positive number
   * @param negative the same for a negative number
   * @param decimals the usual number of decimal places of the currency
   */
  record NumberSymbols(
      String decimal, String group, List<String> positive, List<String> negative, int decimals) {}

  /**
   * Returns the symbols for plain numbers, or for amounts of a currency.
   *
   * @param code three letters, or empty for plain numbers
   */
  static NumberSymbols numberSymbols(String tag, String code) {
    Locale locale = localeOf(tag);
    boolean money = !code.isEmpty();
    DecimalFormat format =
        (DecimalFormat)
            (money ? NumberFormat.getCurrencyInstance(locale) : NumberFormat.getInstance(locale));
    DecimalFormatSymbols symbols = format.getDecimalFormatSymbols();
    int decimals = 2;
    if (money) {
      try {
        Currency currency = Currency.getInstance(code);
        symbols.setCurrency(currency);
        decimals = Math.max(0, currency.getDefaultFractionDigits());
      } catch (IllegalArgumentException e) {
        symbols.setCurrencySymbol(code);
      }
      format.setDecimalFormatSymbols(symbols);
    }
    return new NumberSymbols(
        String.valueOf(
            money ? symbols.getMonetaryDecimalSeparator() : symbols.getDecimalSeparator()),
        String.valueOf(
            money ? symbols.getMonetaryGroupingSeparator() : symbols.getGroupingSeparator()),
        List.of(format.getPositivePrefix(), format.getPositiveSuffix()),
        List.of(format.getNegativePrefix(), format.getNegativeSuffix()),
        decimals);
  }

  /**
   * Formats a time in UTC.
   *
   * @param skeleton the fields to show, as a CLDR skeleton such as {@code yMMMd}
   */
  static String formatTime(String tag, String skeleton, long epochMillis) {
    return DateTimeFormatter.ofLocalizedPattern(skeleton)
        .withLocale(localeOf(tag))
        .format(Instant.ofEpochMilli(epochMillis).atOffset(ZoneOffset.UTC));
  }

  /** Returns the locale with Latin digits, which the web UI uses everywhere. */
  private static Locale localeOf(String tag) {
    return Locale.forLanguageTag(
        Locale.forLanguageTag(tag).stripExtensions().toLanguageTag() + "-u-nu-latn");
  }
}
