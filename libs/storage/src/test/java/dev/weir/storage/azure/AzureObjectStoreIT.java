package dev.weir.storage.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.ObjectStoreContractTest;
import dev.weir.storage.OutageWait;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StoreAccessDeniedException;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import dev.weir.storage.config.ObjectStores;
import dev.weir.storage.config.StorageProperties;
import dev.weir.storage.s3.TestingFaultyNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AzureObjectStoreIT extends ObjectStoreContractTest {
  private final TestingAzurite azurite = TestingAzurite.shared();
  private AzureLocation location;

  @Override
  protected ObjectStore openEmptyStore() throws IOException {
    location = azurite.createContainer("some/prefix");
    return azurite.open(location);
  }

  @Override
  protected int largeObjectBytes() {
    return AzureObjectStore.BLOCK_BYTES + 12_345;
  }

  @Test
  void shouldUseTheLocationsOfOtherEngines() {
    String authority = location.container() + "@weirtest";

    assertThat(store.locationOf("a b"))
        .isEqualTo("abfss://" + authority + ".dfs.core.windows.net/some/prefix/a b");
    assertThat(store.keyOf("wasbs://" + authority + ".blob.core.windows.net/some/prefix/a"))
        .isEqualTo("a");
    assertThatThrownBy(
            () -> store.keyOf("abfss://" + authority + "2.dfs.core.windows.net/some/prefix/a"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldFollowMarkersAndDeleteManyBlobs() throws IOException {
    List<String> keys = IntStream.range(100, 210).mapToObj(i -> "a b/" + i).toList();
    for (String key : keys) {
      store.put(key, new byte[0], PutCondition.NONE);
    }

    assertThat(store.list("a b/", "a b/206", 2))
        .extracting(ObjectInfo::key)
        .containsExactly("a b/207", "a b/208");
    store.delete(keys);
    assertThat(store.list("", "", 1)).isEmpty();
  }

  @Test
  void shouldReadTheBlobsOfOtherTools() throws IOException {
    azurite.putBlob(
        location, "some/prefix/d", new byte[0], Map.of("x-ms-meta-hdi_isfolder", "true"));
    azurite.putBlob(
        location, "some/prefix/d/f", bytes("stored"), Map.of("x-ms-blob-content-encoding", "gzip"));
    azurite.putBlob(location, "some/prefix/d//g", bytes("rows"), Map.of());

    assertThat(store.head("d")).isEmpty();
    assertThat(readAll("d/f")).isEqualTo(bytes("stored"));
    assertThat(store.list("", "", 9)).extracting(ObjectInfo::key).containsExactly("d/f");
    try (ObjectStore external = connect(new StoreCredentials.SasToken(token("rl", 3600)))) {
      assertThat(external.list("", "", 9))
          .extracting(ObjectInfo::key)
          .containsExactly("d//g", "d/f");
      assertThatThrownBy(external::probe).isInstanceOf(StoreAccessDeniedException.class);
    }
  }

  @Test
  void shouldUseARotatedSecretAfterADenial() throws IOException {
    Path file = Files.writeString(scratch.resolve("sasToken"), "?" + token("rl", 3600) + "\n");
    try (ObjectStore mounted =
        ObjectStores.open(
            StorageProperties.parse(
                StorageProperties.format(StorageConfig.azure(location, "file:" + scratch))))) {
      Files.writeString(file, token("rcwdl", 3600));

      mounted.put("k", bytes("one"), PutCondition.IF_ABSENT);

      assertThat(mounted.probe()).allMatch(capability -> capability.problem() == null);
    }
    assertThat(readAll("k")).isEqualTo(bytes("one"));
  }

  @Test
  void shouldReportBadCredentialsWithoutQuotingThem() throws IOException {
    for (StoreCredentials bad :
        List.of(
            new StoreCredentials.SasToken(token("rl", -3600)),
            new StoreCredentials.SasToken("hush"),
            new StoreCredentials.AccountKey("hush"),
            new StoreCredentials.AccountKey("hush;"),
            new StoreCredentials.Anonymous())) {
      try (ObjectStore denied = connect(bad)) {
        assertThatThrownBy(() -> denied.list("", "", 1))
            .isInstanceOfAny(StoreAccessDeniedException.class, StoreRejectedException.class)
            .hasMessageNotContainingAny("hush", "sig=");
      }
    }
  }

  @Test
  void shouldSignListingsWithReservedCharacters() throws IOException {
    String prefix = "z,a+b&c=%2C?#/";
    store.put(prefix + "1", new byte[0], PutCondition.NONE);
    store.put(prefix + "2", new byte[0], PutCondition.NONE);

    assertThat(store.list(prefix, prefix + "1", 9))
        .extracting(ObjectInfo::key)
        .containsExactly(prefix + "2");
  }

  @Test
  void shouldNotMistakeAMissingContainerForAMissingBlob() {
    try (ObjectStore missing =
        azurite.open(AzureLocation.of(location.account(), "missing", "", location.endpoint()))) {
      assertThatThrownBy(() -> missing.head("k"))
          .isInstanceOf(StoreRejectedException.class)
          .hasMessageContaining("ContainerNotFound");
    }
  }

  @Test
  void shouldRefuseInvalidSettings() {
    AzureLocation invalid = AzureLocation.of("A", "b--", "Inc.", location.endpoint() + "?sig=hush");

    assertThatThrownBy(() -> ObjectStores.open(StorageConfig.azure(invalid, "file:" + scratch)))
        .hasMessageContainingAll("account", "container", "prefix", "endpoint")
        .hasMessageNotContaining("hush");
    assertThatThrownBy(() -> ObjectStores.open(StorageConfig.azure(location, "file:" + scratch)))
        .hasMessageContaining("exactly one of accountKey and sasToken");
  }

  @Test
  void shouldSurviveLostResponsesAndBrokenDownloads() throws IOException {
    byte[] content = random(1_000_000);
    try (TestingFaultyNetwork network = new TestingFaultyNetwork(azurite.port());
        ObjectStore faulty =
            azurite.open(location.withEndpoint(network.endpoint() + "/" + location.account()))) {
      network.dropResponses(1);
      ObjectInfo first = faulty.put("k", bytes("one"), PutCondition.IF_ABSENT);
      network.respondWithProxyError(1);
      faulty.put("k", content, PutCondition.ifMatch(first.etag()));

      network.breakAfter(300_000);
      assertThat(faulty.open("k", 0)).hasBinaryContent(content);
      network.breakAfter(300_000);
      assertThat(faulty.readRange("k", 0, content.length)).isEqualTo(content);
      assertThat(network.broken()).isEqualTo(3);

      network.dropResponses(Integer.MAX_VALUE);
      assertThatThrownBy(() -> OutageWait.atMost(Duration.ofMillis(1), () -> faulty.head("k")))
          .isInstanceOf(StoreUnreachableException.class);
    }
  }

  private String token(String permissions, int seconds) throws IOException {
    return azurite.sasToken(location, permissions, Instant.now().plusSeconds(seconds));
  }

  private ObjectStore connect(StoreCredentials credentials) {
    return ObjectStores.connect(
        StorageConfig.azure(location, StorageConfig.SUPPLIED), () -> credentials);
  }
}
