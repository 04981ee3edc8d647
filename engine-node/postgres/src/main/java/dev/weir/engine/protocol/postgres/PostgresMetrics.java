package dev.weir.engine.protocol.postgres;

import dev.weir.engine.protocol.postgres.wire.MemoryBudget;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.Gauge;
import java.util.Locale;

/** The metrics of the PostgreSQL server. Thread-safe. */
final class PostgresMetrics {

  /** The reasons for which the server closes a connection. */
  enum Reason {
    AUTHENTICATION,
    CLEARTEXT,
    LIMIT,
    PROTOCOL,
    TIMEOUT
  }

  private final Gauge connections;
  private final Counter rejected;

  PostgresMetrics(CollectorRegistry registry, MemoryBudget memory) {
    connections =
        Gauge.build("weir_postgres_connections", "Signed-in connections of PostgreSQL clients.")
            .register(registry);
    rejected =
        Counter.build(
                "weir_postgres_connections_rejected_total",
                "Connections of PostgreSQL clients that the gateway refused or closed.")
            .labelNames("reason")
            .register(registry);
    for (Reason reason : Reason.values()) {
      rejected.labels(label(reason));
    }
    Gauge.build(
            "weir_postgres_memory_bytes",
            "Shared memory that PostgreSQL clients hold in messages, statements and portals.")
        .register(registry)
        .setChild(
            new Gauge.Child() {
              @Override
              public double get() {
                return (double) memory.used();
              }
            });
  }

  void connections(int count) {
    connections.set(count);
  }

  void rejected(Reason reason) {
    rejected.labels(label(reason)).inc();
  }

  private static String label(Reason reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }
}
