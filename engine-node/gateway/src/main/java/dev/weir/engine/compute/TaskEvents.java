package dev.weir.engine.compute;

import dev.weir.contracts.engine.v1.Admitted;
import dev.weir.contracts.engine.v1.Failure;
import dev.weir.contracts.engine.v1.Queued;
import dev.weir.contracts.engine.v1.RunEvent;
import dev.weir.contracts.engine.v1.WriteEvent;
import java.util.function.Function;

/**
 * The events that queries and writes have in common, in the message type of one of them.
 *
 * @param failure creates the final event of a task that failed
 */
record TaskEvents<E>(Function<Queued, E> queued, E admitted, Function<Failure, E> failure) {
  static final TaskEvents<RunEvent> QUERY =
      new TaskEvents<>(
          queued -> RunEvent.newBuilder().setQueued(queued).build(),
          RunEvent.newBuilder().setAdmitted(Admitted.getDefaultInstance()).build(),
          failure -> RunEvent.newBuilder().setFailure(failure).build());

  static final TaskEvents<WriteEvent> WRITE =
      new TaskEvents<>(
          queued -> WriteEvent.newBuilder().setQueued(queued).build(),
          WriteEvent.newBuilder().setAdmitted(Admitted.getDefaultInstance()).build(),
          failure -> WriteEvent.newBuilder().setFailure(failure).build());
}
