package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a session. As in PostgreSQL, a rollback undoes their changes. Not thread-safe.
 */
final class Settings {
  private static final int CUSTOM_SETTINGS_MAX = 100;
  private static final int CHARACTERS_MAX = 1_000;

  /**
   * The changes since the session began. The maps are immutable.
   *
   * @param local the changes that end with the transaction
   */
  record Snapshot(Map<String, String> session, Map<String, String> local) {}

  private static final Snapshot UNCHANGED = new Snapshot(Map.of(), Map.of());

  /** The values that RESET restores, where they differ from the defaults. */
  private final Map<String, String> initial = new HashMap<>();

  private final Map<String, String> reported = new HashMap<>();
  private Snapshot committed = UNCHANGED;
  private Snapshot current = UNCHANGED;
  private @Nullable Snapshot lastReported;

  /**
   * Creates the settings.
   *
   * @param startup the parameters of the client's start-up message
   * @throws PgException if one of them is unknown or has an unsupported value
   */
  Settings(Caller user, Map<String, String> startup) {
    initial.put(Setting.USER, user.principal());
    initial.put(Setting.SUPERUSER, user.admin() ? "on" : "off");
    startup.forEach((name, value) -> initial.put(Setting.key(name), validate(name, value)));
  }

  /**
   * Returns whether a name is one of PostgreSQL's settings, or a custom one such as {@code a.b}.
   */
  static boolean isKnown(String name) {
    return Setting.ALL.containsKey(Setting.key(name)) || name.contains(".");
  }

  static PgException unknown(String name) {
    return new PgException(
        SqlState.UNDEFINED_OBJECT,
        "unrecognized configuration parameter \"" + name + "\"",
        "SHOW ALL lists the parameters that Weir supports.");
  }

  Optional<String> find(String name) {
    String key = Setting.key(name);
    String value =
        current.local.getOrDefault(key, current.session.getOrDefault(key, initial.get(key)));
    Setting setting = Setting.ALL.get(key);
    if (value != null || setting == null) {
      return Optional.ofNullable(value);
    }
    return setting.initial() == null ? find(Setting.DEFAULT + key) : Optional.of(setting.initial());
  }

  /** Returns the value of one of the constants of {@link Setting}. */
  String get(String key) {
    return find(key).orElseThrow();
  }

  SortedMap<String, String> all() {
    SortedMap<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    Setting.ALL.forEach((key, setting) -> all.put(setting.name(), get(key)));
    return all;
  }

  /**
   * Changes a setting.
   *
   * @param value null to restore the value with which the session began
   * @param local whether the change ends with the transaction
   */
  void set(String name, @Nullable String value, boolean local) {
    String key = Setting.key(name);
    if (!isKnown(key)) {
      throw unknown(name);
    }
    boolean ofTransaction = key.equals(Setting.ISOLATION) || key.equals(Setting.READ_ONLY);
    String canonical = value == null ? null : validate(name, value);
    if (canonical == null && local) {
      Snapshot before = current;
      current = UNCHANGED;
      canonical = find(key).orElse("");
      current = before;
    }
    current =
        local || ofTransaction
            ? new Snapshot(current.session, with(current.local, key, canonical))
            : new Snapshot(with(current.session, key, canonical), with(current.local, key, null));
  }

  private String validate(String name, String value) {
    if (name.length() + value.length() > CHARACTERS_MAX) {
      throw limit("a parameter's name and value exceed " + CHARACTERS_MAX + " characters");
    }
    if (!isKnown(name)) {
      throw unknown(name);
    }
    Setting setting = Setting.ALL.get(Setting.key(name));
    String canonical = setting == null ? value : setting.validate(value);
    // The client relies on getting all rows or an error, which holds only without row filters.
    if (Setting.key(name).equals(Setting.ROW_SECURITY)
        && canonical.equals("off")
        && get(Setting.SUPERUSER).equals("off")) {
      throw new PgException(
          SqlState.INVALID_PARAMETER_VALUE,
          "only an administrator can turn row_security off",
          "Leave it on to read the rows that you may see; in pg_dump, use --enable-row-security.");
    }
    return canonical;
  }

  private static Map<String, String> with(
      Map<String, String> values, String key, @Nullable String value) {
    Map<String, String> changed = new HashMap<>(values);
    changed.compute(key, (name, old) -> value);
    if (changed.size() > Setting.ALL.size() + CUSTOM_SETTINGS_MAX) {
      throw limit("the session has more than " + CUSTOM_SETTINGS_MAX + " custom parameters");
    }
    return Map.copyOf(changed);
  }

  private static PgException limit(String message) {
    return new PgException(
        SqlState.PROGRAM_LIMIT_EXCEEDED, message, "Store the values in a temporary table.");
  }

  /** Restores all settings except the modes of the current transaction. */
  void resetAll() {
    Map<String, String> modes = new HashMap<>(current.local);
    modes.keySet().retainAll(Set.of(Setting.ISOLATION, Setting.READ_ONLY));
    current = new Snapshot(Map.of(), Map.copyOf(modes));
  }

  Snapshot snapshot() {
    return current;
  }

  void restore(Snapshot snapshot) {
    current = snapshot;
  }

  void endTransaction(boolean commit) {
    if (commit && !current.equals(committed)) {
      committed = new Snapshot(current.session, Map.of());
    }
    current = committed;
  }

  /** Appends a ParameterStatus for each reported setting whose value the client does not know. */
  void report(MessageBuffer out) {
    if (current.equals(lastReported)) {
      return;
    }
    lastReported = current;
    Setting.ALL.forEach(
        (key, setting) -> {
          if (setting.reported() && !get(key).equals(reported.put(key, get(key)))) {
            int start = out.beginMessage('S');
            out.string(setting.name());
            out.string(get(key));
            out.endMessage(start);
          }
        });
  }
}
