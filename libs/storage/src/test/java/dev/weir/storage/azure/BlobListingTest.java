package dev.weir.storage.azure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectKeys;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares listings with a sort, for the orders of Azure and for what Azurite does not emulate. */
class BlobListingTest {
  private static final List<String> CHARACTERS =
      List.of("a", "b", "/", "/", "-", ".", " ", "＋", "😀");

  @Test
  void shouldReturnPagesInUtf8OrderWhateverTheOrderOfTheService() throws IOException {
    for (int seed = 0; seed < 5_000; seed++) {
      Random random = new Random(seed);
      List<String> names =
          Stream.generate(() -> "a" + name(random, 4)).limit(60).distinct().toList();
      String prefix = "a" + name(random, 1);
      String after = (random.nextInt(4) == 0 ? "" : prefix) + name(random, 4);
      int limit = 1 + random.nextInt(8);
      boolean hierarchical = random.nextBoolean();
      List<String> stored = names.stream().filter(name -> name.startsWith(prefix)).toList();

      List<ObjectInfo> page =
          new BlobListing(hierarchical, prefix, after, limit)
              .run(
                  service(stored, hierarchical, random.nextBoolean(), () -> random.nextInt(5)),
                  blob -> ObjectKeys.isKey(blob.key()));

      assertThat(page.stream().map(ObjectInfo::key).toList())
          .as("seed %d", seed)
          .isEqualTo(
              stored.stream()
                  .filter(
                      name ->
                          ObjectKeys.isKey(name) && ObjectKeys.UTF8_ORDER.compare(name, after) > 0)
                  .sorted(ObjectKeys.UTF8_ORDER)
                  .limit(limit)
                  .toList());
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 6"})
  void shouldNotScanTheWholePrefixForAPage(boolean hierarchical, int requestsMax)
      throws IOException {
    List<String> names =
        IntStream.range(1000, 9000).mapToObj(i -> "t/a-b/data/part-" + i + ".parquet").toList();
    AtomicInteger requests = new AtomicInteger();

    List<ObjectInfo> page =
        new BlobListing(hierarchical, "t/", names.get(4000), 50)
            .run(
                service(
                    names,
                    hierarchical,
                    true,
                    () -> {
                      requests.incrementAndGet();
                      return 60;
                    }),
                _ -> true);

    assertThat(page).extracting(ObjectInfo::key).isEqualTo(names.subList(4001, 4051));
    assertThat(requests).hasValueLessThanOrEqualTo(requestsMax);
  }

  private static BlobListing.Pages service(
      List<String> names, boolean hierarchical, boolean seeks, IntSupplier pageSize) {
    Comparator<String> order =
        Comparator.comparing(name -> hierarchical ? name.replace('/', '\t') : name);
    List<String> sorted = names.stream().sorted(order).toList();
    return (startFrom, marker) -> {
      int from =
          marker.isEmpty()
              ? (int)
                  sorted.stream()
                      .filter(name -> seeks && order.compare(name, startFrom) < 0)
                      .count()
              : Integer.parseInt(marker);
      int to = Math.min(sorted.size(), from + pageSize.getAsInt());
      return new BlobPage(
          sorted.subList(from, to).stream()
              .map(name -> new BlobPage.Entry(new ObjectInfo(name, 1, "", 0), false))
              .toList(),
          to == sorted.size() ? "" : Integer.toString(to));
    };
  }

  private static String name(Random random, int lengthMax) {
    return random
        .ints(random.nextInt(lengthMax + 1), 0, CHARACTERS.size())
        .mapToObj(CHARACTERS::get)
        .collect(Collectors.joining());
  }
}
