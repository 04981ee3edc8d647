package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.NameFilter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tables and views that one execution of a catalog query selects. Not modified after its
 * creation.
 */
record RelationSelection(Set<String> names, Set<String> patterns, Set<Long> oids) {
  /** Evaluates keys; returns empty if they may select any number of relations. */
  static Optional<RelationSelection> of(List<RelationKey> keys, List<@Nullable Object> parameters) {
    RelationSelection selection =
        new RelationSelection(new HashSet<>(), new HashSet<>(), new HashSet<>());
    for (RelationKey key : keys) {
      String value = key.value(parameters).orElse(null);
      if (value == null || !selection.add(key.kind(), value)) {
        return Optional.empty();
      }
    }
    return Optional.of(selection);
  }

  /** Returns whether each name and pattern matches one of the loaded objects. */
  boolean isFoundIn(CatalogContents contents) {
    Set<String> loaded =
        contents.entries().stream().map(entry -> entry.name().name()).collect(Collectors.toSet());
    return loaded.containsAll(names)
        && patterns.stream()
            .allMatch(
                pattern -> loaded.stream().anyMatch(name -> NameFilter.matches(pattern, name)));
  }

  private boolean add(RelationKey.Kind kind, String value) {
    if (kind == RelationKey.Kind.PATTERN) {
      return addPattern(value);
    }
    if (kind == RelationKey.Kind.NAME) {
      addName(value);
    } else if (SessionView.isOid(value)) {
      oids.add(Long.parseLong(value));
    } else {
      return kind == RelationKey.Kind.REFERENCE && addReference(value);
    }
    return true;
  }

  private boolean addReference(String reference) {
    try {
      addName(PostgresText.parseIdentifiers(reference).getLast());
      return true;
    } catch (WeirException invalid) {
      // The query reports the name if it evaluates it.
      return false;
    }
  }

  private void addName(String name) {
    names.add(name);
    names.add(CatalogContents.tableOfIndex(name));
  }

  private boolean addPattern(String like) {
    StringBuilder text = new StringBuilder();
    boolean wildcards = false;
    boolean escaped = false;
    for (int i = 0; i < like.length(); i++) {
      char next = like.charAt(i);
      if (!escaped && next == '%') {
        return false;
      }
      wildcards |= !escaped && next == NameFilter.WILDCARD;
      escaped = !escaped && next == '\\';
      if (!escaped) {
        text.append(next);
      }
    }
    String pattern = text.toString();
    if (!wildcards) {
      addName(pattern);
      return true;
    }
    patterns.add(pattern);
    int suffix = pattern.length() - CatalogContents.INDEX_SUFFIX.length();
    if (suffix > 0 && NameFilter.matches(pattern.substring(suffix), CatalogContents.INDEX_SUFFIX)) {
      patterns.add(pattern.substring(0, suffix));
    }
    return true;
  }
}
