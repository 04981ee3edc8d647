package dev.weir.web.search;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.web.api.search.HitKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field.Store;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.SearcherManager;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.store.FSDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A per-process search index in a temporary directory. It is rebuilt from the database and the
 * catalog after a restart, and after a failed write, which permanently closes a Lucene writer.
 * Thread-safe.
 */
final class LuceneIndex implements SearchIndex {
  private static final Logger LOG = LoggerFactory.getLogger(LuceneIndex.class);
  private static final String DIRECTORY_PREFIX = "weir-search-";
  private static final String KEY = "key";
  private static final String TENANT = "tenant";
  private static final String OWNER = "owner";

  private static final Set<String> SHORT_FIELDS =
      Set.of("kind", "object", "part", "title", "detail", OWNER, "updated");

  private final Path path;
  private final FSDirectory directory;
  private volatile Generation current;

  /**
   * A writer, its searchers, and the stamps of the objects that it has indexed, by tenant.
   *
   * @param lost tenants whose entries a failure has discarded, until their stamps are read again
   */
  private record Generation(
      IndexWriter writer,
      SearcherManager searchers,
      Map<String, Map<String, String>> stamps,
      Set<String> lost) {

    Map<String, String> stampsOf(String tenant) {
      return stamps.computeIfAbsent(tenant, name -> new ConcurrentHashMap<>());
    }
  }

  private LuceneIndex(Path path) throws IOException {
    this.path = path;
    this.directory = FSDirectory.open(path);
    this.current = newGeneration();
  }

  private Generation newGeneration() throws IOException {
    IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(SearchWords.ANALYZER));
    return new Generation(
        writer,
        new SearcherManager(writer, null),
        new ConcurrentHashMap<>(),
        ConcurrentHashMap.newKeySet());
  }

  /**
   * Opens an empty index in a new directory, and deletes the indexes left by processes that no
   * longer exist.
   */
  static LuceneIndex open() {
    return open(Path.of(System.getProperty("java.io.tmpdir")));
  }

  static LuceneIndex open(Path parent) {
    try {
      try (DirectoryStream<Path> others =
          Files.newDirectoryStream(parent, DIRECTORY_PREFIX + "*")) {
        for (Path other : others) {
          String process = other.getFileName().toString().split("-")[2];
          if (process.matches("\\d+") && ProcessHandle.of(Long.parseLong(process)).isEmpty()) {
            deleteAbandoned(other);
          }
        }
      }
      return new LuceneIndex(
          Files.createTempDirectory(
              parent, DIRECTORY_PREFIX + ProcessHandle.current().pid() + "-"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A failure must not prevent startup: another server that starts at the same time deletes the
   * same directory, or the directory belongs to another user.
   */
  private static void deleteAbandoned(Path path) {
    try {
      FileTrees.delete(path);
    } catch (IOException | UncheckedIOException e) {
      LOG.debug("cannot delete the abandoned search index {}", path, e);
    }
  }

  @Override
  public Map<String, String> stamps(String tenant) {
    Generation generation = recover();
    generation.lost().remove(tenant);
    return generation.stampsOf(tenant);
  }

  /** Returns the current generation, after replacing a failed one with an empty one. */
  private Generation recover() {
    return current.writer().isOpen() ? current : replaceFailed();
  }

  private synchronized Generation replaceFailed() {
    Generation failed = current;
    if (failed.writer().isOpen()) {
      return failed;
    }
    try {
      // Waits for a rollback in another thread, which still holds the directory's lock.
      failed.writer().rollback();
      Generation next = newGeneration();
      next.lost().addAll(failed.lost());
      next.lost().addAll(failed.stamps().keySet());
      current = next;
      failed.searchers().close();
      return next;
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /** Returns the generation that the tenant's search has been synchronized with. */
  private Generation requireComplete(String tenant) {
    Generation generation = current;
    if (generation.lost().contains(tenant)) {
      throw rebuilding();
    }
    return generation;
  }

  private static WeirException rebuilding() {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "The search index is being rebuilt after a failed write.",
        "Try again.");
  }

  /** Closes the writer, because the stamps may describe entries that it has not stored. */
  private WeirException abandon(Generation generation, Exception failure) {
    WeirException error = unwritable(failure);
    try {
      generation.writer().rollback();
    } catch (IOException e) {
      error.addSuppressed(e);
    }
    return error;
  }

  private WeirException unwritable(Exception failure) {
    // The JDK has no exception type for a full disk, and Lucene has already deleted its files.
    boolean full =
        Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(cause -> String.valueOf(cause.getMessage()).contains("No space left"));
    return new WeirException(
        full ? ErrorCode.DISK_FULL : ErrorCode.UNAVAILABLE,
        "The search index cannot be written: "
            + (full ? "the disk is full." : failure.getMessage()),
        "Check that the server's temporary directory is writable and has free space, and try again.",
        failure);
  }

  @Override
  public void write(String tenant, List<SearchObject> objects) {
    Generation generation = requireComplete(tenant);
    IndexWriter writer = generation.writer();
    try {
      for (SearchObject object : objects) {
        Term key = new Term(KEY, tenant + "\n" + object.key());
        List<Document> documents = documents(tenant, object);
        if (documents.isEmpty()) {
          writer.deleteDocuments(key);
          generation.stampsOf(tenant).remove(object.key());
        } else {
          writer.updateDocuments(key, documents);
          generation.stampsOf(tenant).put(object.key(), object.stamp());
        }
      }
      generation.searchers().maybeRefreshBlocking();
    } catch (IOException | AlreadyClosedException e) {
      throw abandon(generation, e);
    }
  }

  @Override
  public void replace(String tenant, List<SearchObject> objects) {
    Generation generation = recover();
    IndexWriter writer = generation.writer();
    Map<String, String> written = new ConcurrentHashMap<>();
    Iterable<Document> documents =
        objects.stream()
                .flatMap(
                    object -> {
                      List<Document> some = documents(tenant, object);
                      if (!some.isEmpty()) {
                        written.put(object.key(), object.stamp());
                      }
                      return some.stream();
                    })
            ::iterator;
    try {
      Term all = new Term(TENANT, tenant);
      if (objects.isEmpty()) {
        writer.deleteDocuments(all);
      } else {
        // Lucene adds the new documents and deletes the old ones atomically.
        writer.updateDocuments(all, documents);
      }
      generation.stamps().put(tenant, written);
      generation.searchers().maybeRefreshBlocking();
      generation.lost().remove(tenant);
    } catch (IOException | AlreadyClosedException e) {
      throw abandon(generation, e);
    }
  }

  @Override
  public List<Highlighted> find(
      String tenant, String owner, String text, UnaryOperator<List<Match>> choose) {
    List<String> words = SearchWords.of(text);
    if (words.isEmpty() && owner.isEmpty()) {
      return List.of();
    }
    SearcherManager searchers = requireComplete(tenant).searchers();
    SearchHighlighter highlighter = new SearchHighlighter(words);
    try {
      IndexSearcher searcher = searchers.acquire();
      try {
        StoredFields stored = searcher.storedFields();
        List<Match> matches = new ArrayList<>();
        for (ScoreDoc each :
            searcher.search(query(tenant, owner, text, words), MATCHES_MAX).scoreDocs) {
          Document document = stored.document(each.doc, SHORT_FIELDS);
          matches.add(new Match(each.doc, entry(document, ""), each.score));
        }
        List<Highlighted> marked = new ArrayList<>();
        for (Match match : choose.apply(matches)) {
          Document document = stored.document(match.document());
          marked.add(highlighter.highlight(entry(document, document.get(SearchWords.BODY))));
        }
        return marked;
      } finally {
        searchers.release(searcher);
      }
    } catch (AlreadyClosedException e) {
      throw rebuilding();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Query query(String tenant, String owner, String text, List<String> words) {
    BooleanQuery.Builder query = new BooleanQuery.Builder();
    query.add(new TermQuery(new Term(TENANT, tenant)), Occur.FILTER);
    if (!owner.isEmpty()) {
      query.add(new TermQuery(new Term(OWNER, owner)), Occur.FILTER);
    }
    if (!words.isEmpty()) {
      query.add(
          new DisjunctionMaxQuery(List.of(LuceneQueries.all(words), LuceneQueries.slug(text)), 0),
          Occur.MUST);
    }
    return query.build();
  }

  @Override
  public synchronized void close() {
    try {
      current.searchers().close();
      current.writer().rollback();
      directory.close();
      FileTrees.delete(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Document> documents(String tenant, SearchObject object) {
    return object.entries().get().stream()
        .map(entry -> document(tenant, object.key(), entry))
        .toList();
  }

  private static Document document(String tenant, String key, SearchEntry entry) {
    Document document = new Document();
    document.add(new StringField(KEY, tenant + "\n" + key, Store.NO));
    document.add(new StringField(TENANT, tenant, Store.NO));
    document.add(new StringField(OWNER, entry.owner(), Store.YES));
    document.add(new TextField(SearchWords.NAME, SearchWords.name(entry), Store.NO));
    document.add(
        new StringField(LuceneQueries.SLUG, entry.slug().toLowerCase(Locale.ROOT), Store.NO));
    document.add(new TextField(SearchWords.BODY, SearchWords.normalize(entry.body()), Store.NO));
    document.add(new StoredField(SearchWords.BODY, entry.body()));
    document.add(new StoredField("kind", entry.kind().name()));
    document.add(new StoredField("object", entry.object()));
    document.add(new StoredField("part", entry.part()));
    document.add(new StoredField("title", entry.title()));
    document.add(new StoredField("detail", entry.detail()));
    document.add(new StoredField("updated", entry.updatedEpochMillis()));
    return document;
  }

  private static SearchEntry entry(Document document, String body) {
    return new SearchEntry(
        HitKind.valueOf(document.get("kind")),
        document.get("object"),
        document.get("part"),
        document.get("title"),
        document.get("detail"),
        body,
        document.get(OWNER),
        document.getField("updated").numericValue().longValue());
  }
}
