package dev.weir.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerSettingsTest {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";

  @TempDir Path root;
  private final Map<String, String> variables = new HashMap<>();

  @BeforeEach
  void configureAMetaPod() throws IOException {
    mount(PodEnvironment.ADMIN_FOLDER, "token", "weir_" + SECRET + "\n");
    mount(PodEnvironment.COMPONENT_TOKEN_FOLDER, "token", SECRET);
    variables.putAll(
        Map.of(
            PodEnvironment.ROLE, "meta",
            PodEnvironment.ROOT, root.toString(),
            PodEnvironment.DATA, root.resolve("data").toString(),
            PodEnvironment.POD, "w-meta-0",
            PodEnvironment.META_MEMBER, "w-meta-0.w-meta-members.data.svc:7430",
            PodEnvironment.STORAGE_ENDPOINT, "http://minio:9000",
            PodEnvironment.STORAGE_BUCKET, "tables"));
  }

  @ParameterizedTest
  @CsvSource({
    "1GiB,1073741824",
    "1G,1000000000",
    "1.5 gb,1500000000",
    "512Mi,536870912",
    "7000000,7000000"
  })
  void shouldReadSizesWithUnits(String text, long bytes) {
    variables.put("WEIR_SQL_MEMORY", text);
    variables.put("WEIR_HOT_BYTES", text);

    ServerConfig config = ServerSettings.of(variables).config();

    assertThat(config.sql().memory()).hasValue(bytes);
    assertThat(config.hot().bytes()).hasValue(bytes);
    assertThat(config.cache().bytes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"much", "1GiBs", "4", "-1G", "99999PiB"})
  void shouldNameTheVariableWithAnInvalidSize(String text) {
    variables.put("WEIR_SQL_MEMORY", text);

    assertThatThrownBy(() -> ServerSettings.of(variables))
        .hasMessageContainingAll("WEIR_SQL_MEMORY", "GiB");
  }

  @Test
  void shouldWarnOnlyAboutUnknownVariables() {
    variables.putAll(
        Map.of(
            "WEIR_SQL_MEMROY",
            "1G",
            "WEIR_BACKUP_STORAGE_KMS_KEY_ID",
            "k",
            "WEIR_AOT",
            "off",
            "HOME",
            "/"));

    assertThat(ServerVariables.warnings(variables.keySet()))
        .singleElement()
        .asString()
        .startsWith("WEIR_SQL_MEMROY ");
  }

  @Test
  void shouldReadTheSettingsThatTheOperatorSets() throws IOException {
    mount(PodEnvironment.DATABASE_CA_FOLDER, PodEnvironment.DATABASE_CA_FILE, "a certificate");
    variables.put(PodEnvironment.DATABASE_URL, "jdbc:postgresql://db/weir");
    variables.put(PodEnvironment.STORAGE_PREFIX, "");
    variables.put(PodEnvironment.STORAGE_PATH_STYLE, "false");
    variables.put(PodEnvironment.CACHE_STRATEGY, "LOAD_ALL");
    variables.put(PodEnvironment.STANDBY_AFTER, "90s");

    ServerSettings settings = ServerSettings.of(variables);

    assertThat(settings.member("a"))
        .isEqualTo(new MetaConfig.Peer("a", "w-meta-0.w-meta-members.data.svc", 7430));
    assertThat(settings.adminToken()).isEqualTo("weir_" + SECRET);
    assertThat(settings.tls()).isNull();
    assertThat(settings.config().cache().strategy()).contains(FileCacheStrategy.LOAD_ALL);
    assertThat(settings.config().standbyAfter()).contains(Duration.ofSeconds(90));
    assertThat(settings.database().orElseThrow().caFile()).hasContent("a certificate");
    assertThat(settings.bucket().map(StorageConfig::s3))
        .contains(
            StorageConfig.S3.of(
                "http://minio:9000",
                "us-east-1",
                "tables",
                "",
                false,
                "file:" + root.resolve("etc/weir/storage")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "meta"})
  void shouldApplyEngineSettingsInStandaloneModeAndInPods(String role) {
    variables.putAll(
        Map.of(
            PodEnvironment.ROLE,
            role,
            PodEnvironment.SQL_MEMORY,
            "1000",
            PodEnvironment.QUERIES_RUNNING_MAX,
            "3",
            PodEnvironment.QUERIES_QUEUED_MAX,
            "5",
            PodEnvironment.STATEMENT_TIMEOUT,
            "90s",
            PodEnvironment.CACHE_BYTES,
            "100",
            "WEIR_HOT_BYTES",
            "7"));

    EngineConfig engine = ServerSettings.of(variables).engine();

    assertThat(engine.sqlEngine().memoryBytesMax()).isEqualTo(1000);
    assertThat(engine.admission()).isEqualTo(new EngineConfig.Admission(3, 5, 90_000));
    assertThat(engine.caches().fileBytesMax()).isEqualTo(60);
    assertThat(engine.caches().hotBytesMax()).isEqualTo(7);
    assertThat(engine.caches().rollupBytesMax()).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1Mi, 1048576"})
  void shouldSizeRollupsIndependentlyOfTheHotTier(String text, long bytes) {
    variables.put(PodEnvironment.CACHE_BYTES, "100");
    variables.put("WEIR_ROLLUP_BYTES", text);

    EngineConfig.Caches caches = ServerSettings.of(variables).engine().caches();

    assertThat(caches.rollupBytesMax()).isEqualTo(bytes);
    assertThat(caches.hotBytesMax()).isEqualTo(35);
  }

  @ParameterizedTest
  @CsvSource({"compute, 50", "all, 20000", "meta, 20000"})
  void shouldFitTheSpillLimitOfAComputePodIntoItsVolume(String role, long mebibytes) {
    variables.put(PodEnvironment.ROLE, role);
    variables.put(PodEnvironment.CLUSTER, "default");
    variables.put(PodEnvironment.META_TARGET, "meta:7420");
    variables.put(PodEnvironment.ADDRESS, "127.0.0.1");
    // The operator's value for a volume of 200Mi.
    variables.put(PodEnvironment.CACHE_BYTES, Long.toString(140L << 20));

    assertThat(ServerSettings.of(variables).engine().sqlEngine().spillBytesMax())
        .isEqualTo(mebibytes << 20);
  }

  @Test
  void shouldTakeAPasswordLiterally() {
    variables.put(PodEnvironment.DATABASE_URL, "jdbc:postgresql://db/weir?password=a$$b${c}\\,d");

    assertThat(ServerSettings.of(variables).database().orElseThrow().url())
        .endsWith("a$$b${c}\\,d");
  }

  /** Neither a missing certificate nor an unknown WEIR_TLS value falls back to plaintext. */
  @Test
  void shouldNotStartWithIncompleteTls() {
    variables.put(PodEnvironment.TLS, PodEnvironment.TLS_REQUIRED);
    assertInvalid("cannot load a TLS certificate from " + root.resolve("etc/weir/tls"));

    variables.put(PodEnvironment.TLS, "on");
    assertInvalid("WEIR_TLS is not 'required': on");
  }

  @Test
  void shouldNameEveryMissingSettingAtOnce() throws IOException {
    Files.delete(root.resolve("etc/weir/admin/token"));
    variables.keySet().removeAll(List.of(PodEnvironment.DATA, PodEnvironment.STORAGE_BUCKET));
    variables.put(PodEnvironment.META_MEMBER, "here");
    variables.put(PodEnvironment.STORAGE_PATH_STYLE, "no");

    assertInvalid(
        "WEIR_DATA is not set",
        "WEIR_STORAGE_BUCKET is not set",
        "WEIR_META_MEMBER is not HOST:PORT: here",
        "WEIR_STORAGE_PATH_STYLE is not true or false: no",
        "no token in /etc/weir/admin/token");
  }

  @Test
  void shouldRefuseARemovedVariableWithItsUpgradeStep() {
    variables.put("WEIR_DEFAULT_CLUSTER", "etl");

    assertInvalid("WEIR_DEFAULT_CLUSTER has been removed", "defaultComputeClusterRef");
  }

  @Test
  void shouldNameEveryVariableWithAValueOfTheWrongType() {
    variables.put(PodEnvironment.SQL_MEMORY, "much");
    variables.put(PodEnvironment.CACHE_STRATEGY, "EAGER");

    assertInvalid(
        "WEIR_SQL_MEMORY has an invalid value", "much", "WEIR_CACHE_STRATEGY has an invalid value");
  }

  @ParameterizedTest
  @CsvSource({
    "WEIR_JOBS_MAX, many, 'a whole number up to 2147483647, got \"many\"'",
    "WEIR_JOBS_MAX, '', a whole number",
    "WEIR_QUERIES_QUEUED_MAX, -1, 0 or more",
    "WEIR_QUERIES_RUNNING_MAX, 1.5, a whole number",
    "WEIR_CACHE_STRATEGY, EAGER, LOAD_ON_DEMAND",
    "WEIR_TRACING_SAMPLING_RATIO, half, 0.25",
    "WEIR_FLIGHT_PORT, 70000, 65535",
    "WEIR_LIVE_PING_EVERY, often, 30s",
    "WEIR_WEB_DRAIN, soon, 30s",
    "WEIR_MAIL_SERVER, smtp://ada:hidden word@mail.example.com, SCHEME://",
    "WEIR_TRUSTED_PROXIES, proxy.example.com, 10.1.0.0/16",
    "WEIR_WEBHOOK_ALLOW, 'chat.example.com,10.1.0.0/33', 10.1.0.0/16"
  })
  void shouldNameTheVariableAndItsFormat(String variable, String value, String format) {
    variables.put(PodEnvironment.ROLE, "all");
    variables.put(variable, value);

    assertInvalid(variable, format);
    assertThatThrownBy(() -> ServerSettings.of(variables)).hasMessageNotContaining("hidden");
  }

  @Test
  void shouldWarnAboutAnAotValueWithoutEffect() {
    assertThat(ServerVariables.findAotWarning(Map.of("WEIR_AOT", "false"))).isPresent();
    assertThat(ServerVariables.findAotWarning(Map.of("WEIR_AOT", "off"))).isEmpty();
    assertThat(ServerVariables.findAotWarning(Map.of())).isEmpty();
  }

  @Test
  void shouldRefuseABacklogLimitOfZero() {
    variables.put("WEIR_BACKLOG_BYTES_MAX", "0");

    assertInvalid("WEIR_BACKLOG_BYTES_MAX is not a positive number");
  }

  private void assertInvalid(String... problems) {
    assertThatThrownBy(() -> ServerSettings.of(variables))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_CONFIGURATION))
        .hasMessageContainingAll(problems)
        .hasMessageNotContaining("SRCFG");
  }

  private void mount(String folder, String name, String text) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve(folder.substring(1))).resolve(name), text);
  }
}
