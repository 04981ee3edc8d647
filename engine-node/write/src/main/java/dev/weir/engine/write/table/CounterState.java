package dev.weir.engine.write.table;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.hash.Sha256;
import dev.weir.sql.SequenceOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The stored state of a sequence or an identity column. Immutable.
 *
 * @param called whether {@code last} is used up; otherwise it is the next value
 * @param sessions the results of {@code currval}, most recent first. They are stored here because
 *     the statements of a session may reach different gateways
 */
public record CounterState(long last, boolean called, List<SessionValue> sessions) {
  private static final int SESSIONS_MAX = 100;
  private static final int DIGEST_BYTES = 8;

  /** The last value of a session. Its ID is a secret, so only a digest is stored. */
  public record SessionValue(String digest, long value) {}

  CounterState at(long value, boolean used) {
    return new CounterState(value, used, sessions);
  }

  /** Returns up to {@code count} next values; fewer if the sequence ends. */
  List<Long> upcoming(SequenceOptions options, int count) {
    List<Long> values = new ArrayList<>();
    OptionalLong next = called ? options.after(last) : OptionalLong.of(last);
    while (next.isPresent() && values.size() < count) {
      values.add(next.getAsLong());
      next = options.after(next.getAsLong());
    }
    return values;
  }

  CounterState withCurrent(Caller caller, long value) {
    if (caller.scope().session() == null) {
      return this;
    }
    return new CounterState(
        last,
        called,
        Stream.concat(
                Stream.of(new SessionValue(digest(caller), value)),
                withoutCurrent(caller).sessions.stream())
            .limit(SESSIONS_MAX)
            .toList());
  }

  CounterState withoutCurrent(Caller caller) {
    String own = digest(caller);
    return new CounterState(
        last, called, sessions.stream().filter(each -> !each.digest().equals(own)).toList());
  }

  Optional<Long> findCurrent(Caller caller) {
    String own = digest(caller);
    return sessions.stream()
        .filter(each -> each.digest().equals(own))
        .map(SessionValue::value)
        .findFirst();
  }

  private static String digest(Caller caller) {
    return Sha256.hex(caller.id() + " " + caller.scope().session(), DIGEST_BYTES);
  }
}
