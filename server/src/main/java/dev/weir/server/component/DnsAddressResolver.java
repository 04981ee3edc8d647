package dev.weir.server.component;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Resolves a host name to all its addresses, such as the ready pods of a headless Service. Lookups
 * run on dedicated platform threads: the system resolver can block for seconds and would pin the
 * carrier of a virtual thread, delaying unrelated requests. Runs one lookup at a time; the JVM also
 * caches results for a few seconds. Thread-safe.
 */
final class DnsAddressResolver implements Supplier<List<String>> {
  /**
   * The age after which the last DNS result is stale and callers wait for a new lookup. Lookups run
   * only on demand, so the last result may be hours old.
   */
  private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final Executor LOOKUPS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("names-", 0).factory());

  private final String host;
  private final String port;
  private CompletableFuture<List<String>> cached;
  private CompletableFuture<List<String>> next;
  private long cachedNanos;
  private long requestedNanos;

  private DnsAddressResolver(String target) {
    this.host = hostOf(target);
    this.port = target.substring(host.length());
    this.cached = lookUp();
    this.next = cached;
    this.requestedNanos = System.nanoTime();
    this.cachedNanos = requestedNanos;
  }

  /**
   * Creates a resolver for the host of an address.
   *
   * @param target the address as {@code host:port}
   */
  static DnsAddressResolver of(String target) {
    return new DnsAddressResolver(target);
  }

  /**
   * Returns the latest addresses, which may be a few seconds old, or waits for a lookup if they are
   * stale. Empty if the name does not resolve.
   */
  @Override
  public List<String> get() {
    CompletableFuture<List<String>> result;
    synchronized (this) {
      long now = System.nanoTime();
      if (next.isDone()) {
        cached = next;
        cachedNanos = requestedNanos;
        next = lookUp();
        requestedNanos = now;
      }
      result = now - cachedNanos > STALE_NANOS ? next : cached;
    }
    return result.join();
  }

  private CompletableFuture<List<String>> lookUp() {
    return CompletableFuture.supplyAsync(this::addresses, LOOKUPS);
  }

  private List<String> addresses() {
    try {
      return Arrays.stream(InetAddress.getAllByName(host))
          .map(address -> literal(address.getHostAddress()) + port)
          .sorted()
          .toList();
    } catch (UnknownHostException unresolved) {
      return List.of();
    }
  }

  /** Returns the host in {@code host:port}. */
  static String hostOf(String target) {
    return target.substring(0, target.lastIndexOf(':'));
  }

  /** Formats an IP address for use before a port, adding brackets for IPv6. */
  static String literal(String address) {
    return address.indexOf(':') < 0 ? address : "[" + address + "]";
  }
}
