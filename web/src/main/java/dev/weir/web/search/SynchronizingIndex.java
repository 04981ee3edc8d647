package dev.weir.web.search;

import dev.weir.web.api.catalog.CatalogResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Wraps a search index and synchronizes it before each search. Thread-safe. */
final class SynchronizingIndex implements AutoCloseable {
  private final SearchIndex index;
  private final SearchSources sources;
  private final Map<String, SearchIndexSynchronizer> synchronizers = new ConcurrentHashMap<>();

  SynchronizingIndex(SearchIndex index, SearchSources sources) {
    this.index = index;
    this.sources = sources;
  }

  /**
   * A search request. The last three components are the arguments of {@link SearchIndex#find}.
   *
   * @param visible the caller's view of the catalog
   * @param stored the tenant's stored objects
   */
  record Request(
      String tenant,
      CatalogResponse visible,
      SearchSources.Snapshot stored,
      String owner,
      String words,
      UnaryOperator<List<SearchIndex.Match>> choose) {}

  /** Synchronizes the index, then calls {@link SearchIndex#find}. */
  List<SearchIndex.Highlighted> find(Request request) {
    synchronizer(request.tenant()).update(request.visible(), request.stored());
    return index.find(request.tenant(), request.owner(), request.words(), request.choose());
  }

  /** Rebuilds the tenant's index; see {@link SearchIndexSynchronizer#rebuild}. */
  int rebuild(String tenant, CatalogResponse everything) {
    return synchronizer(tenant).rebuild(everything);
  }

  private SearchIndexSynchronizer synchronizer(String tenant) {
    return synchronizers.computeIfAbsent(
        tenant, name -> new SearchIndexSynchronizer(name, index, sources));
  }

  @Override
  public void close() {
    index.close();
  }
}
