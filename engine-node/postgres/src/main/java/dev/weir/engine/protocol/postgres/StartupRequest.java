package dev.weir.engine.protocol.postgres;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of a client's start-up message. Its user name is not used, because the token
 * identifies the user.
 *
 * @param settings the initial values of settings, including those in {@code options} and those that
 *     the database implies
 * @param extensions the protocol extensions that the client requests, none of which is supported
 */
record StartupRequest(String database, Map<String, String> settings, List<String> extensions) {
  /** One {@code -c name=value} or {@code --name=value}. A backslash escapes a space. */
  private static final Pattern OPTION =
      Pattern.compile("\\G\\s*+(?:-c\\s*+|--)([\\w.-]++)=((?:[^\\s\\\\]++|\\\\.)*+)\\s*+");

  /**
   * Reads the parameters of a start-up message.
   *
   * @throws PgException if it requests replication or has malformed options
   */
  static StartupRequest of(Map<String, String> parameters) {
    Map<String, String> given = new LinkedHashMap<>(parameters);
    String user = Objects.requireNonNullElse(given.remove("user"), "");
    String database = Objects.requireNonNullElse(given.remove("database"), "");
    String replication = given.remove("replication");
    if (replication != null && !replication.matches("false|off|no|0")) {
      throw new PgException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "replication connections are not supported",
          "Read the table's snapshots through the Iceberg REST catalog.");
    }
    List<String> extensions =
        given.keySet().stream().filter(name -> name.startsWith("_pq_.")).toList();
    extensions.forEach(given::remove);
    String name = database.isEmpty() ? user : database;
    Map<String, String> settings = new LinkedHashMap<>();
    if (name.equals(SqlDialect.POSTGRES_DATABASE)) {
      settings.put(SqlDialect.SETTING, SqlDialect.POSTGRESQL.settingValue());
      settings.put("search_path", "\"$user\", public");
    }
    settings.putAll(options(Objects.requireNonNullElse(given.remove("options"), "")));
    settings.putAll(given);
    return new StartupRequest(name, settings, extensions);
  }

  private static Map<String, String> options(String text) {
    Map<String, String> settings = new LinkedHashMap<>();
    Matcher option = OPTION.matcher(text);
    int end = 0;
    for (; option.find(); end = option.end()) {
      settings.put(option.group(1).replace('-', '_'), option.group(2).replaceAll("\\\\(.)", "$1"));
    }
    if (!text.substring(end).isBlank()) {
      throw new PgException(
          SqlState.SYNTAX_ERROR,
          "the connection parameter 'options' is malformed",
          "Write it as: -c name=value -c name=value");
    }
    return settings;
  }
}
