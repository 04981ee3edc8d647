package dev.weir.engine.stream.lease;

import dev.weir.contracts.meta.MetaChanges;
import java.util.Set;

/**
 * A kind of background work that consists of named tasks, each of which should run on one gateway.
 * Two gateways may briefly run the same task, so its commits must validate what it has read.
 */
public interface LeasedWork {
  /**
   * Returns the tasks that should be running. Every gateway calls it after a relevant change, and
   * about once a minute otherwise. After a failure, the previous result remains in effect.
   */
  Set<String> names();

  /** Returns whether the result of {@link #names} may have changed. Must not block. */
  boolean isAffectedBy(MetaChanges changes);

  /** Returns whether {@link #names} must be called again in a second, even without a change. */
  default boolean needsPolling() {
    return false;
  }

  /**
   * Runs a task on a thread of its own. The thread is interrupted when {@link #names} no longer
   * lists the task, when the lease is lost and when the gateway stops. If the method returns or
   * throws, it is called again after a pause, which grows with consecutive failures.
   */
  void run(String name) throws InterruptedException;

  /** Returns the builder of a task's thread. Native code would pin a virtual thread's carrier. */
  default Thread.Builder threadBuilder() {
    return Thread.ofVirtual();
  }
}
