package dev.weir.meta.catalog;

import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.jspecify.annotations.Nullable;

/**
 * Lists a tenant's namespaces, tables and views in pages, in byte order. Each page starts after the
 * last key of the previous page, so concurrent creates and drops neither repeat nor skip other
 * names. Thread-safe.
 */
public final class CatalogListing {
  /** Maximum page size, regardless of the requested size. */
  public static final int PAGE_MAX = 1_000;

  private static final byte[] FROM_FIRST = {};

  private final CatalogContext context;

  public CatalogListing(CatalogContext context) {
    this.context = context;
  }

  /**
   * One page of names.
   *
   * @param names the names in order
   * @param nextToken the token of the next page; null on the last page
   */
  public record Page<T>(List<T> names, @Nullable String nextToken) {}

  /**
   * Returns a page of the tables or views directly in a namespace.
   *
   * @param views true to list views, false to list tables
   * @param visible selects the names to list
   * @param token the token from the previous page; empty for the first page
   * @param size the page size, from 1 to {@link #PAGE_MAX}
   * @throws NoSuchNamespaceException if the namespace does not exist
   * @throws BadRequestException if the token was not issued for this listing
   */
  public Page<TableIdentifier> relations(
      Namespace namespace,
      boolean views,
      Predicate<TableIdentifier> visible,
      String token,
      int size) {
    requireNamespace(namespace);
    byte[] prefix = StateKeys.relationsIn(context.tenant(), List.of(namespace.levels()));
    return page(
        prefix,
        token,
        size,
        entry -> {
          TableIdentifier name =
              TableIdentifier.of(namespace, StateKeys.relationNameOf(entry.key()));
          boolean listed =
              CatalogRecords.relationOf(entry).getView() == views && visible.test(name);
          return listed ? name : null;
        });
  }

  /** Returns a page of the direct children of {@code parent}; see {@link #relations}. */
  public Page<Namespace> namespaces(
      Namespace parent, Predicate<Namespace> visible, String token, int size) {
    if (!parent.isEmpty()) {
      requireNamespace(parent);
    }
    byte[] prefix = StateKeys.namespacesBelow(context.tenant(), List.of(parent.levels()));
    return page(
        prefix,
        token,
        size,
        entry -> {
          List<String> levels = StateKeys.namespaceOf(entry.key());
          Namespace name = Namespace.of(levels.toArray(String[]::new));
          boolean direct = levels.size() == parent.length() + 1;
          return direct && visible.test(name) ? name : null;
        });
  }

  List<TableIdentifier> all(Namespace namespace, boolean views) {
    List<TableIdentifier> names = new ArrayList<>();
    String token = "";
    while (token != null) {
      Page<TableIdentifier> page = relations(namespace, views, name -> true, token, PAGE_MAX);
      names.addAll(page.names());
      token = page.nextToken();
    }
    return names;
  }

  List<Namespace> namespacesIn(Namespace parent) {
    List<Namespace> names = new ArrayList<>();
    String token = "";
    while (token != null) {
      Page<Namespace> page = namespaces(parent, name -> true, token, PAGE_MAX);
      names.addAll(page.names());
      token = page.nextToken();
    }
    return names;
  }

  private void requireNamespace(Namespace namespace) {
    if (context.read(view -> CatalogRecords.namespace(view, context.tenant(), namespace)) == null) {
      throw new NoSuchNamespaceException("Namespace does not exist: %s", namespace);
    }
  }

  private interface Select<T> {
    @Nullable T nameOf(StateView.Entry entry);
  }

  private <T> Page<T> page(byte[] prefix, String token, int size, Select<T> select) {
    List<T> names = new ArrayList<>();
    byte[] after = decode(token, prefix);
    while (true) {
      byte[] from = after;
      List<StateView.Entry> entries = context.read(view -> view.scan(prefix, from, PAGE_MAX));
      for (StateView.Entry entry : entries) {
        if (names.size() == size) {
          return new Page<>(names, encode(after));
        }
        T name = select.nameOf(entry);
        if (name != null) {
          names.add(name);
        }
        after = entry.key();
      }
      if (entries.size() < PAGE_MAX) {
        return new Page<>(names, null);
      }
    }
  }

  private static String encode(byte[] key) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(key);
  }

  private static byte[] decode(String token, byte[] prefix) {
    if (token.isEmpty()) {
      return FROM_FIRST;
    }
    try {
      byte[] key = Base64.getUrlDecoder().decode(token);
      if (key.length > prefix.length
          && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)) {
        return key;
      }
    } catch (IllegalArgumentException expected) {
      // A token that cannot be decoded causes the same error below as any other invalid token.
    }
    throw new BadRequestException("The pageToken is not valid for this listing");
  }
}
