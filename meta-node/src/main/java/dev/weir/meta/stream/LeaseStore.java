package dev.weir.meta.stream;

import static dev.weir.meta.stream.OptimisticWrites.requireAsRead;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.RenewLeasesRequest;
import dev.weir.contracts.meta.v1.RenewLeasesResponse;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.LeaseHolderRecord;
import dev.weir.meta.state.v1.LeaseRecord;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Stores named leases. A lease names its holder, and the holder's record has the expiry, so one
 * small log entry renews any number of leases. Expiry needs no entry. Thread-safe.
 */
final class LeaseStore {
  private static final int TTL_MILLIS_MAX = 60_000;

  /** Maximum number of leases that one call acquires or deletes, which bounds its log entry. */
  private static final int CHANGES_MAX = 250;

  private static final String NO_TENANT = "";
  private static final Versioned<LeaseRecord> FREE =
      new Versioned<>(StoredValues.ABSENT, LeaseRecord.getDefaultInstance());
  private static final Versioned<LeaseHolderRecord> UNKNOWN =
      new Versioned<>(StoredValues.ABSENT, LeaseHolderRecord.getDefaultInstance());

  private final MetaLog log;
  private final Clock clock;

  LeaseStore(MetaLog log, Clock clock) {
    this.log = log;
    this.clock = clock;
  }

  private record State(
      Map<String, Versioned<LeaseRecord>> leases,
      Map<String, Versioned<LeaseHolderRecord>> holders) {
    static State read(StateView view) {
      State state = new State(new HashMap<>(), new HashMap<>());
      for (StateView.Entry entry : StoredValues.scan(view, StreamKeys.leases())) {
        state.leases.put(
            StreamKeys.leaseNameOf(entry.key()), StoredValues.parse(entry.value(), FREE.value()));
      }
      for (StateView.Entry entry : StoredValues.scan(view, StreamKeys.leaseHolders())) {
        state.holders.put(
            StreamKeys.leaseNameOf(entry.key()),
            StoredValues.parse(entry.value(), UNKNOWN.value()));
      }
      return state;
    }

    Versioned<LeaseRecord> lease(String name) {
      return leases.getOrDefault(name, FREE);
    }

    String holderOf(String lease) {
      return lease(lease).value().getHolder();
    }

    Versioned<LeaseHolderRecord> holder(String id) {
      return holders.getOrDefault(id, UNKNOWN);
    }

    long expiryOf(String holder) {
      return holder(holder).value().getExpiresMillis();
    }
  }

  /** Writes only if a lease changes hands, or a quarter of the holder's TTL has passed. */
  RenewLeasesResponse renew(RenewLeasesRequest request) {
    NameValidator.check("lease holder", request.getHolder());
    if (request.getTtlMillis() < 1 || request.getTtlMillis() > TTL_MILLIS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "the lease TTL must be 1 to " + TTL_MILLIS_MAX + " ms");
    }
    return OptimisticWrites.retry(() -> renew(request, log.read(State::read), clock.millis()));
  }

  private RenewLeasesResponse renew(RenewLeasesRequest request, State state, long now) {
    String self = request.getHolder();
    Set<String> wanted = new TreeSet<>(request.getNamesList());
    Set<String> held = new TreeSet<>(wanted);
    held.removeIf(name -> !state.holderOf(name).equals(self));
    List<String> acquired =
        wanted.stream()
            .filter(name -> !held.contains(name) && state.expiryOf(state.holderOf(name)) <= now)
            .limit(CHANGES_MAX)
            .toList();
    List<String> released =
        state.leases().keySet().stream()
            .filter(name -> !wanted.contains(name))
            .filter(
                name ->
                    state.holderOf(name).equals(self)
                        || state.expiryOf(state.holderOf(name)) <= now)
            .limit(CHANGES_MAX)
            .toList();
    held.addAll(acquired);
    long ttl = request.getTtlMillis();
    long remaining = state.expiryOf(self) - now;
    if (acquired.isEmpty() && released.isEmpty() && (held.isEmpty() || remaining > ttl * 3 / 4)) {
      return response(held);
    }

    ConditionalWrite write = ConditionalWrite.of(NO_TENANT);
    for (String name : acquired) {
      requireAsRead(write, StreamKeys.lease(name), state.lease(name))
          .put(StreamKeys.lease(name), LeaseRecord.newBuilder().setHolder(self).build());
      requireHolderAsRead(write, state, state.holderOf(name));
    }
    for (String name : released) {
      requireAsRead(write, StreamKeys.lease(name), state.lease(name))
          .delete(StreamKeys.lease(name));
      requireHolderAsRead(write, state, state.holderOf(name));
    }
    // Deleting an expired holder fails its concurrent renewal, which then sees what it has lost.
    for (String holder : state.holders().keySet()) {
      if (!holder.equals(self) && state.expiryOf(holder) <= now) {
        requireHolderAsRead(write, state, holder).delete(StreamKeys.leaseHolder(holder));
      }
    }
    requireHolderAsRead(write, state, self);
    if (held.isEmpty()) {
      write.delete(StreamKeys.leaseHolder(self));
    } else {
      write.put(
          StreamKeys.leaseHolder(self),
          LeaseHolderRecord.newBuilder().setExpiresMillis(now + ttl).build());
    }
    if (state.holder(self).changedAt() == StoredValues.ABSENT) {
      // Without a holder record, only the leases themselves show a concurrent takeover.
      held.forEach(name -> requireAsRead(write, StreamKeys.lease(name), state.lease(name)));
    }
    write.commit(log);
    return response(held);
  }

  private static ConditionalWrite requireHolderAsRead(
      ConditionalWrite write, State state, String holder) {
    return requireAsRead(write, StreamKeys.leaseHolder(holder), state.holder(holder));
  }

  private static RenewLeasesResponse response(Set<String> held) {
    return RenewLeasesResponse.newBuilder().addAllHeld(held).build();
  }
}
