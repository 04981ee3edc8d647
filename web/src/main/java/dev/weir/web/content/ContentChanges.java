package dev.weir.web.content;

import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Notifies the caches and editing sessions of this process when sharing or the trash changes an
 * object, which they do without a {@link ContentStore}. Thread-safe.
 */
public final class ContentChanges {
  private record Listener(ContentKind kind, Consumer<ContentKey> action) {}

  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  /** Adds a listener. Listeners are called in the order in which they were added. */
  public void subscribe(ContentKind kind, Consumer<ContentKey> action) {
    listeners.add(new Listener(kind, action));
  }

  /** Reports that an object was changed, removed or restored. */
  public void publish(ContentKey key) {
    for (Listener listener : listeners) {
      if (listener.kind() == key.kind()) {
        listener.action().accept(key);
      }
    }
  }
}
