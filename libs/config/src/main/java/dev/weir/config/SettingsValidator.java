package dev.weir.config;

import dev.weir.contracts.config.IpNetwork;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.error.WeirException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds every setting that the role of a process needs and that is missing or invalid. */
final class SettingsValidator {
  private static final long SQL_MEMORY_MIN = 1_000;
  private static final Set<Role> PODS = EnumSet.complementOf(EnumSet.of(Role.ALL));

  private final ServerSettings settings;
  private final List<String> problems = new ArrayList<>();

  private SettingsValidator(ServerSettings settings) {
    this.settings = settings;
  }

  static List<String> findProblems(ServerSettings settings) {
    SettingsValidator validator = new SettingsValidator(settings);
    validator.checkPresence();
    validator.checkValues();
    validator.checkWebhookAllowList();
    return validator.problems;
  }

  private void checkPresence() {
    ServerConfig config = settings.config();
    Set<Role> clients = Set.of(Role.WEB, Role.WORKER);
    require(PodEnvironment.DATA, config.data(), PODS);
    require(PodEnvironment.STORAGE_ENDPOINT, config.storage().endpoint(), PODS);
    require(PodEnvironment.STORAGE_BUCKET, config.storage().bucket(), PODS);
    require(PodEnvironment.POD, config.pod(), Set.of(Role.META, Role.COMPUTE));
    require(PodEnvironment.META_MEMBER, config.meta().member(), Set.of(Role.META));
    require(PodEnvironment.ADDRESS, config.address(), Set.of(Role.COMPUTE));
    require(PodEnvironment.CLUSTER, config.cluster(), Set.of(Role.COMPUTE));
    require(
        PodEnvironment.META_TARGET,
        config.meta().target(),
        Set.of(Role.GATEWAY, Role.COMPUTE, Role.WEB, Role.WORKER, Role.BACKUP, Role.RESTORE));
    require(
        PodEnvironment.META_URL, config.meta().url(), Set.of(Role.GATEWAY, Role.WEB, Role.WORKER));
    require(PodEnvironment.GATEWAY_TARGET, config.gateway().target(), clients);
    require(PodEnvironment.GATEWAY_ALL_TARGET, config.gateway().allTarget(), clients);
    require(PodEnvironment.PUBLIC_URL, config.publicUrl(), clients);
    require(
        PodEnvironment.DATABASE_URL,
        config.database().url(),
        Set.of(Role.WEB, Role.WORKER, Role.BACKUP, Role.RESTORE));
    if (config.tls().isPresent()) {
      require(PodEnvironment.COMPUTE_NAME, config.compute().name(), Set.of(Role.GATEWAY));
    }
    requireToken(PodEnvironment.COMPONENT_TOKEN_FOLDER, PODS);
    requireToken(
        PodEnvironment.ADMIN_FOLDER, Set.of(Role.META, Role.GATEWAY, Role.WEB, Role.WORKER));
  }

  private void checkValues() {
    ServerConfig config = settings.config();
    match(PodEnvironment.META_MEMBER, config.meta().member(), ".+:\\d{1,5}", "HOST:PORT");
    if (settings.role() != Role.ALL) {
      // Standalone mode treats any value other than "false" as true.
      match(
          PodEnvironment.STORAGE_PATH_STYLE,
          config.storage().pathStyle(),
          "true|false",
          "true or false");
    }
    match(
        PodEnvironment.TLS,
        config.tls(),
        PodEnvironment.TLS_REQUIRED,
        "'" + PodEnvironment.TLS_REQUIRED + "'");
    if (config.backlogBytesMax().orElse(1) < 1) {
      problems.add("WEIR_BACKLOG_BYTES_MAX is not a positive number");
    }
    if (config.sql().memory().orElse(SQL_MEMORY_MIN) < SQL_MEMORY_MIN) {
      problems.add("WEIR_SQL_MEMORY is too small; specify a size with its unit, such as 4GiB");
    }
    if (config.queries().runningMax().orElse(1) < 1) {
      problems.add(PodEnvironment.QUERIES_RUNNING_MAX + " is not a positive number");
    }
    requireNotNegative(PodEnvironment.QUERIES_QUEUED_MAX, config.queries().queuedMax().orElse(0));
    if (config.cache().bytes().orElse(0) < 0) {
      problems.add(PodEnvironment.CACHE_BYTES + " is negative; expected a size such as 10GiB");
    }
    parse(settings::bucket);
    parse(() -> TracingSettings.of(settings));
    parse(settings::tls);
    problems.addAll(FlightPorts.findProblems(config.flight()));
    problems.addAll(PostgresPort.findProblems(config.postgres()));
    parse(settings::redis);
    parse(settings::sharedCache);
    parse(settings::search);
    parse(settings::trustedProxies);
    if (config.data().isPresent()) {
      parse(settings::engine);
    }
  }

  /** A pod gets the list from its Warehouse, and must not stop serving because it is wrong. */
  private void checkWebhookAllowList() {
    if (settings.role() == Role.ALL) {
      settings.config().webhook().allow().orElse(List.of()).stream()
          .filter(IpNetwork.LITERAL.asMatchPredicate())
          .forEach(entry -> parse(() -> IpNetwork.parse(entry)));
    }
  }

  private void requireNotNegative(String variable, int value) {
    if (value < 0) {
      problems.add(variable + " is negative; expected 0 or more");
    }
  }

  private void require(String variable, Optional<?> value, Set<Role> roles) {
    if (roles.contains(settings.role()) && value.isEmpty()) {
      problems.add(variable + " is not set");
    }
  }

  private void requireToken(String folder, Set<Role> roles) {
    if (roles.contains(settings.role())
        && settings.mounts().read(folder, ServerSettings.TOKEN_FILE).isEmpty()) {
      problems.add("there is no token in " + folder + "/" + ServerSettings.TOKEN_FILE);
    }
  }

  private void match(String variable, Optional<String> value, String pattern, String expected) {
    value
        .filter(text -> !text.matches(pattern))
        .ifPresent(text -> problems.add(variable + " is not " + expected + ": " + text));
  }

  private void parse(Runnable setting) {
    try {
      setting.run();
    } catch (WeirException e) {
      problems.add(e.hint() == null ? e.getMessage() : e.getMessage() + " (" + e.hint() + ")");
    }
  }
}
