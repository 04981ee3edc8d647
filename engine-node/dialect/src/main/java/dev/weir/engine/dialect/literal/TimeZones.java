package dev.weir.engine.dialect.literal;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes the time zones that are a fixed offset in PostgreSQL. */
public final class TimeZones {
  /** In POSIX notation, a positive offset is west of Greenwich. */
  private static final Pattern POSIX = Pattern.compile("[A-Z]*([+-]?)(\\d\\d?)(?::([0-5]\\d))?");

  /** Names of the IANA database, which mean the same to DuckDB. */
  private static final Pattern NAME =
      Pattern.compile(
          "[A-Z]+/.*|[A-Z]{6,}|UTC|GMT|JAPAN|EGYPT|LIBYA|EST5EDT|CST6CDT|MST7MDT|PST8PDT");

  /** The common abbreviations, with their minutes east of Greenwich. */
  private static final Map<String, Integer> ABBREVIATIONS =
      read(
          """
          HST=-600 AKST=-540 AKDT=-480 PST=-480 PDT=-420 MST=-420 MDT=-360 CST=-360 CDT=-300 EST=-300
          EDT=-240 AST=-240 ADT=-180 NST=-210 NDT=-150 BRT=-180 Z=0 ZULU=0 UT=0 UCT=0 WET=0 BST=60 CET=60
          MET=60 MEZ=60 WAT=60 CEST=120 MEST=120 MESZ=120 EET=120 SAST=120 IST=120 EEST=180 EAT=180 IDT=180
          PKT=300 ICT=420 HKT=480 MYT=480 PHT=480 AWST=480 JST=540 KST=540 ACST=570 ACDT=630 AEST=600
          AEDT=660 NZST=720 NZDT=780""");

  private TimeZones() {}

  static boolean isFixed(String zone) {
    String name = zone.toUpperCase(Locale.ROOT);
    return ABBREVIATIONS.containsKey(name) || POSIX.matcher(name).matches();
  }

  /**
   * Returns the seconds east of Greenwich, or null if DuckDB knows the zone by this name.
   *
   * @throws dev.weir.contracts.error.WeirException STATEMENT_NOT_SUPPORTED for any other zone
   */
  public static @Nullable Integer findOffset(String zone) {
    String name = zone.toUpperCase(Locale.ROOT);
    if (NAME.matcher(name).matches()) {
      return null;
    }
    Matcher posix = POSIX.matcher(name);
    if (posix.matches()) {
      int minutes =
          Integer.parseInt(posix.group(2)) * 60
              + (posix.group(3) == null ? 0 : Integer.parseInt(posix.group(3)));
      return posix.group(1).equals("-") ? minutes * 60 : -minutes * 60;
    }
    Integer minutes = ABBREVIATIONS.get(name);
    if (minutes == null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the time zone '" + zone + "' is not supported in the PostgreSQL dialect",
          "Use a name such as Europe/Oslo.");
    }
    return minutes * 60;
  }

  private static Map<String, Integer> read(String pairs) {
    Map<String, Integer> minutes = new HashMap<>();
    Matcher pair = Pattern.compile("(\\w+)=(\\S+)").matcher(pairs);
    while (pair.find()) {
      minutes.put(pair.group(1), Integer.parseInt(pair.group(2)));
    }
    return minutes;
  }
}
