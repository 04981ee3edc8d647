package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of PostgreSQL's run-time parameters that a session knows. A setting accepts only the values
 * that describe how Weir behaves.
 *
 * @param name as PostgreSQL spells it
 * @param initial the default; null if the session derives it
 * @param reported whether the client is notified of changes
 * @param parse returns the canonical form of a value, or null if it is not supported
 * @param accepted describes the supported values; null if the setting is read-only
 */
record Setting(
    String name,
    @Nullable String initial,
    boolean reported,
    Function<String, @Nullable String> parse,
    @Nullable String accepted) {

  static final String TIME_ZONE = "timezone";
  static final String SEARCH_PATH = "search_path";
  static final String STATEMENT_TIMEOUT = "statement_timeout";
  static final String CLUSTER = "cluster";
  static final String ISOLATION = "transaction_isolation";
  static final String READ_ONLY = "transaction_read_only";
  static final String MESSAGES = "client_min_messages";
  static final String USER = "session_authorization";
  static final String SUPERUSER = "is_superuser";
  static final String ROW_SECURITY = "row_security";
  static final String REPEATABLE_READ = "repeatable read";

  /**
   * The prefix of the setting that supplies the value of {@link #ISOLATION} or {@link #READ_ONLY}.
   */
  static final String DEFAULT = "default_";

  private static final String ANY = "any value";
  private static final String SWITCH = "on or off";
  private static final String DURATION = "a duration such as 0, 500ms or 5min";
  private static final String LEVELS = "read uncommitted|read committed|" + REPEATABLE_READ;
  private static final String SEVERITIES = "debug[1-5]?|log|info|notice|warning|error";

  /** All settings by their names in lower case. */
  static final Map<String, Setting> ALL =
      Stream.of(
              new Setting("application_name", "", true, value -> value, ANY),
              new Setting("client_encoding", "UTF8", true, SettingValues::encoding, "UTF8"),
              new Setting("DateStyle", "ISO, MDY", true, SettingValues::dateStyle, "ISO"),
              new Setting("TimeZone", "UTC", true, SettingValues::timeZone, "an IANA time zone"),
              oneOf("IntervalStyle", "postgres", "postgres").asReported(),
              fixedSwitch("standard_conforming_strings", "on").asReported(),
              anySwitch(DEFAULT + READ_ONLY, "off").asReported(),
              anySwitch(READ_ONLY, null),
              oneOf(DEFAULT + ISOLATION, "read committed", LEVELS),
              oneOf(ISOLATION, null, LEVELS),
              new Setting(SEARCH_PATH, "\"default\"", false, value -> value, ANY),
              oneOf(SqlDialect.SETTING, "duckdb", "duckdb|postgresql"),
              new Setting(CLUSTER, "", false, value -> value, ANY),
              new Setting(STATEMENT_TIMEOUT, "0", false, SettingValues::duration, DURATION),
              oneOf(MESSAGES, "notice", SEVERITIES),
              // Every positive value selects the shortest exact notation.
              oneOf("extra_float_digits", "1", "1|2|3"),
              oneOf("bytea_output", "hex", "hex"),
              oneOf("idle_in_transaction_session_timeout", "0", "0"),
              oneOf("role", "none", "none"),
              anySwitch(ROW_SECURITY, "on"),
              oneOf("default_table_access_method", "heap", "heap"),
              new Setting(
                  "default_tablespace", "", false, value -> value.isEmpty() ? "" : null, "''"),
              fixedSwitch("default_with_oids", "off"),
              oneOf("ssl_renegotiation_limit", "0", "0"),
              oneOf("transaction_timeout", "0", "0"),
              fixedSwitch("synchronous_commit", "on"),
              // Any value holds, because Weir takes no locks and compiles no queries.
              new Setting("lock_timeout", "0", false, SettingValues::duration, DURATION),
              anySwitch("jit", "off"),
              // No value changes a result: scans share no position, and there is no type xml.
              anySwitch("synchronize_seqscans", "off"),
              anySwitch("check_function_bodies", "on"),
              oneOf("xmloption", "content", "content|document"),
              readOnly("server_version", PgSession.SERVER_VERSION).asReported(),
              readOnly("server_version_num", PgSession.SERVER_VERSION_NUMBER),
              readOnly("server_encoding", "UTF8").asReported(),
              readOnly("integer_datetimes", "on").asReported(),
              readOnly("in_hot_standby", "off").asReported(),
              readOnly(SUPERUSER, null).asReported(),
              readOnly(USER, null).asReported(),
              readOnly("max_identifier_length", "63"),
              readOnly("max_index_keys", "32"),
              readOnly("lc_collate", "C"),
              readOnly("lc_ctype", "C"),
              readOnly("lc_monetary", "C"))
          .collect(Collectors.toUnmodifiableMap(each -> key(each.name), each -> each));

  static String key(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the canonical form of a new value.
   *
   * @throws PgException if the setting cannot have this value
   */
  String validate(String value) {
    if (accepted == null) {
      throw new PgException(
          SqlState.CANT_CHANGE_RUNTIME_PARAM, "parameter \"" + name + "\" cannot be changed", null);
    }
    String canonical = parse.apply(value);
    if (canonical == null) {
      throw new PgException(
          SqlState.INVALID_PARAMETER_VALUE,
          "unsupported value for parameter \"" + name + "\": \"" + value + "\"",
          "Weir supports " + accepted + ".");
    }
    return canonical;
  }

  private Setting asReported() {
    return new Setting(name, initial, true, parse, accepted);
  }

  private static Setting readOnly(String name, @Nullable String value) {
    return new Setting(name, value, false, any -> null, null);
  }

  private static Setting oneOf(String name, @Nullable String initial, String pattern) {
    return new Setting(
        name,
        initial,
        false,
        value -> key(value).matches(pattern) ? key(value) : null,
        pattern.replace("[1-5]?", "").replace("|", ", "));
  }

  private static Setting anySwitch(String name, @Nullable String initial) {
    return new Setting(name, initial, false, SettingValues::onOrOff, SWITCH);
  }

  private static Setting fixedSwitch(String name, String state) {
    return new Setting(
        name,
        state,
        false,
        value -> state.equals(SettingValues.onOrOff(value)) ? state : null,
        state);
  }
}
