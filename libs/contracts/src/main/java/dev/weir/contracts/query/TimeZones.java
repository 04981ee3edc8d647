package dev.weir.contracts.query;

import java.time.ZoneId;
import java.time.ZoneOffset;

/** Converts time zones to the names that the SQL engine uses. */
public final class TimeZones {
  private TimeZones() {}

  /**
   * Returns the value for the engine's TimeZone setting: an IANA name, or ICU's name of a fixed
   * offset.
   */
  public static String engineName(ZoneId zone) {
    if (zone.normalized() instanceof ZoneOffset offset) {
      return offset.equals(ZoneOffset.UTC) ? "UTC" : "GMT" + offset.getId();
    }
    return zone.getId();
  }
}
