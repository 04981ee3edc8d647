package dev.weir.meta.raft;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.WeirException;
import java.util.List;

/**
 * The status and membership of the meta Raft group, as seen from one node. Thread-safe; calls
 * block.
 */
public interface MetaGroup {

  /** Returns the current leader and this node's log position. */
  RaftStatus status();

  /**
   * Changes the membership one member at a time. Can be called on any node. A new member catches up
   * on the log before it gets a vote, and a repeated request resumes where the previous one
   * stopped. Members are compared by ID.
   *
   * @param members the complete target membership
   * @throws WeirException UNAVAILABLE on timeout, in which case the change may be partly applied;
   *     BAD_REQUEST if this is a permanent single-member group
   */
  void changeMembers(List<MetaConfig.Peer> members, long timeoutMillis);
}
