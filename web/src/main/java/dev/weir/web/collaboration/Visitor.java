package dev.weir.web.collaboration;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;

/**
 * Somebody who has a notebook open, at the other end of a live socket. Only {@link #recheck}
 * blocks.
 */
public interface Visitor {
  /** Who it is. */
  Caller caller();

  /**
   * The user with its current roles.
   *
   * @throws WeirException UNAUTHENTICATED when its token or session has ended
   */
  Caller recheck();

  /** Sends a message. */
  void send(String message);

  /** Sends an edit, or a whole document as one. */
  void send(byte[] edit);

  /** Ends the connection, after which the other end opens the notebook again. */
  void restart();
}
