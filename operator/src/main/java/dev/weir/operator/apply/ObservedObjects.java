package dev.weir.operator.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The last observed objects of one owner, indexed by kind and name. Not thread-safe. */
public final class ObservedObjects {
  private final Map<Key, HasMetadata> objects = new LinkedHashMap<>();

  /** Indexes objects that are all in the same namespace. */
  public static ObservedObjects of(Collection<? extends HasMetadata> objects) {
    ObservedObjects observed = new ObservedObjects();
    objects.forEach(observed::put);
    return observed;
  }

  public <T extends HasMetadata> Optional<T> find(Class<T> type, String name) {
    return Optional.ofNullable(objects.get(new Key(HasMetadata.getKind(type), name)))
        .map(type::cast);
  }

  /** Finds the object with the same kind and name. */
  public Optional<HasMetadata> findMatching(HasMetadata object) {
    return Optional.ofNullable(objects.get(Key.of(object)));
  }

  void put(HasMetadata object) {
    objects.put(Key.of(object), object);
  }

  public List<HasMetadata> all() {
    return List.copyOf(objects.values());
  }

  record Key(String kind, String name) {
    static Key of(HasMetadata object) {
      return new Key(object.getKind(), object.getMetadata().getName());
    }
  }
}
