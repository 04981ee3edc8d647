package dev.weir.web.collaboration;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;

/** A user who has a notebook open over a WebSocket connection. Only {@link #recheck} blocks. */
public interface Participant {
  /** Returns the user as authenticated when joining. */
  Caller caller();

  /**
   * Returns the user with their current roles.
   *
   * @throws WeirException UNAUTHENTICATED if the token or session is no longer valid
   */
  Caller recheck();

  /** Sends a text message. */
  void send(String message);

  /** Sends a Yjs update, which may be a whole document. */
  void send(byte[] edit);

  /** Closes the connection so that the client reconnects and rejoins the notebook. */
  void restart();
}
