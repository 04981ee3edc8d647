package dev.weir.meta.raft;

import dev.weir.contracts.error.WeirException;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Transaction;
import java.util.function.Function;

/**
 * The interface through which the rest of the node uses the replicated log. Thread-safe; calls
 * block.
 */
public interface MetaLog {

  /**
   * Replicates and applies a transaction. Retries across leader changes until the write timeout;
   * the request ID prevents it from being applied twice.
   *
   * @throws WeirException UNAVAILABLE if it was definitely not applied, COMMIT_STATE_UNKNOWN if it
   *     may have been, BAD_REQUEST if it is too large for a log entry
   */
  Outcome write(Transaction transaction);

  /**
   * Performs a linearizable read, which sees every write acknowledged before this call.
   *
   * @param query must not block or retain the view
   * @throws WeirException UNAVAILABLE if there is no leader within the read timeout
   */
  <T> T read(Function<StateView, T> query);
}
