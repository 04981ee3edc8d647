package dev.weir.web.search;

import org.junit.jupiter.api.AfterEach;

class LuceneIndexTest extends SearchIndexContractTest {
  private final SearchIndex index = LuceneIndex.open();

  @Override
  protected SearchIndex index() {
    return index;
  }

  @AfterEach
  void close() {
    index.close();
  }
}
