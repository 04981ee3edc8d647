package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** Clients that view a chart, query and insert during an upgrade, and verify every response. */
final class UpgradeLoad implements AutoCloseable {
  private static final String CHART =
      "/api/v1/dashboards/" + UpgradedStack.NAMESPACE + "~sales/charts/total/data";

  private final URI web;
  private final String token;
  private final Set<Long> written = new ConcurrentSkipListSet<>();
  private final List<SteadyLoad> loads = new ArrayList<>();
  private final List<AtomicInteger> completions = new ArrayList<>();

  /** Creates the tables and starts the clients, which open a connection for each call. */
  UpgradeLoad(URI web, String token) throws Exception {
    this.web = web;
    this.token = token;
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, token)) {
      admin.sql("CREATE TABLE written (id BIGINT PRIMARY KEY)");
      admin.sql("CREATE TABLE orders (id BIGINT PRIMARY KEY, amount BIGINT)");
      admin.sql("INSERT INTO orders SELECT range, range FROM range(101)");
      Eventually.holds(() -> admin.call("POST", CHART, "{}"));
    }

    loads.add(new SteadyLoad(1, number -> viewChart()));
    loads.add(new SteadyLoad(1, this::query));
    addSerial(this::insert);
  }

  /** Adds a client that makes one call at a time, so that calls do not pile up on a slow host. */
  void addSerial(SteadyLoad.Call call) {
    Semaphore idle = new Semaphore(1);
    AtomicInteger completed = new AtomicInteger();
    completions.add(completed);
    loads.add(
        new SteadyLoad(
            1,
            number -> {
              if (idle.tryAcquire()) {
                try {
                  call.make(number);
                  completed.incrementAndGet();
                } finally {
                  idle.release();
                }
              }
            }));
  }

  private void viewChart() throws Exception {
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, token)) {
      assertThat(admin.call("POST", CHART, "{}").path("rows")).hasToString("[[5050]]");
    }
  }

  private void query(int number) throws Exception {
    assertThat(sql(web, token, "SELECT sum(amount) + " + number + " FROM orders"))
        .hasToString("[[" + (5050 + number) + "]]");
  }

  private void insert(int number) throws Exception {
    sql(web, token, "INSERT INTO written VALUES (" + number + ")");
    written.add((long) number);
  }

  /**
   * Submits a statement once. A stopping web pod of the earlier release closes a connection between
   * two requests without notice, so the result is requested again after that, as by a browser.
   */
  static JsonNode sql(URI web, String token, String statement) throws Exception {
    try (AcceptanceRestClient user = AcceptanceRestClient.at(web, token)) {
      String id = user.submit(statement);
      try {
        return user.rows(id);
      } catch (IOException closed) {
        System.out.println("FIGURE reconnected for " + statement + ": " + closed);
        return user.rows(id);
      }
    }
  }

  /** Waits until each serial client has completed three more calls. */
  void awaitProgress() throws Exception {
    for (AtomicInteger completed : completions) {
      int before = completed.get();
      Eventually.holds(
          () -> assertThat(completed).as("%s", failures()).hasValueGreaterThan(before + 2));
    }
  }

  /** Returns the IDs of the acknowledged inserts, in ascending order. */
  List<Long> written() {
    return List.copyOf(written);
  }

  /** Returns the IDs that a warehouse has stored, in ascending order. */
  static List<Long> stored(URI web, String token) throws Exception {
    return sql(web, token, "SELECT id FROM written ORDER BY id")
        .valueStream()
        .map(row -> row.get(0).asLong())
        .toList();
  }

  /** Asserts, after closing, that no call failed and exactly the acknowledged rows exist. */
  void assertNothingFailedOrIsLost() throws Exception {
    assertThat(failures()).isEmpty();
    assertThat(stored(web, token)).containsExactlyElementsOf(written);
  }

  private List<String> failures() {
    return loads.stream().flatMap(load -> load.failures().stream()).toList();
  }

  @Override
  public void close() throws InterruptedException {
    for (SteadyLoad load : loads) {
      load.close();
    }
    System.out.printf(
        "FIGURE meanwhile: charts %s; queries %s; serial calls %s%n",
        loads.get(0), loads.get(1), completions);
    failures().forEach(failure -> System.out.println("FIGURE failed " + failure));
  }
}
