package dev.weir.web.search;

import dev.weir.database.ContentRepository;
import dev.weir.web.api.CatalogAnswer;
import dev.weir.web.content.ContentIndex;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Wraps a search index and synchronizes it before each search. Thread-safe. */
final class UpdatedIndex implements AutoCloseable {
  private final SearchIndex index;
  private final ContentIndex content;
  private final ContentRepository repository;
  private final Map<String, SearchContents> contents = new ConcurrentHashMap<>();

  UpdatedIndex(SearchIndex index, ContentIndex content, ContentRepository repository) {
    this.index = index;
    this.content = content;
    this.repository = repository;
  }

  /**
   * A search request. The last three components are the arguments of {@link SearchIndex#find}.
   *
   * @param visible the caller's view of the catalog
   */
  record Question(
      String tenant,
      CatalogAnswer visible,
      String owner,
      String words,
      UnaryOperator<List<SearchIndex.Match>> choose) {}

  /** Synchronizes the index, then calls {@link SearchIndex#find}. */
  List<SearchIndex.Marked> find(Question question) {
    contents(question.tenant()).update(question.visible());
    return index.find(question.tenant(), question.owner(), question.words(), question.choose());
  }

  /** See {@link SearchContents#rebuild}. */
  int rebuild(String tenant, CatalogAnswer everything) {
    return contents(tenant).rebuild(everything);
  }

  private SearchContents contents(String tenant) {
    return contents.computeIfAbsent(
        tenant, name -> new SearchContents(name, index, content, repository));
  }

  @Override
  public void close() {
    index.close();
  }
}
