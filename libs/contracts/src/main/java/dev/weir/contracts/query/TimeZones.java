package dev.weir.contracts.query;

import java.time.ZoneId;
import java.time.ZoneOffset;

/** Names of time zones for the SQL engine. Pure functions. */
public final class TimeZones {
  private TimeZones() {}

  /** The value of the engine's TimeZone setting: an IANA name, or ICU's name of a fixed offset. */
  public static String engineName(ZoneId zone) {
    if (zone.normalized() instanceof ZoneOffset offset) {
      return offset.equals(ZoneOffset.UTC) ? "UTC" : "GMT" + offset.getId();
    }
    return zone.getId();
  }
}
