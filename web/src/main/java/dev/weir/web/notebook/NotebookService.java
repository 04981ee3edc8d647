package dev.weir.web.notebook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.content.ContentChange;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.CellProgress;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.web.api.content.VersionResponse;
import dev.weir.web.api.notebook.CellRun;
import dev.weir.web.api.notebook.DependentCells;
import dev.weir.web.api.notebook.NotebookResponse;
import dev.weir.web.api.notebook.NotebookRunResponse;
import dev.weir.web.api.notebook.NotebookRunSummary;
import dev.weir.web.api.notebook.NotebookSummary;
import dev.weir.web.api.notebook.StandaloneStatement;
import dev.weir.web.api.notebook.StartedCell;
import dev.weir.web.collaboration.CellRenameDetector;
import dev.weir.web.collaboration.CollaborationService;
import dev.weir.web.content.ContentStore;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists, reads, stores, deletes and runs notebooks. Thread-safe. */
public final class NotebookService {
  private static final Logger LOG = LoggerFactory.getLogger(NotebookService.class);
  private static final String LAST_ERROR = "lastError";
  private static final long TEMPLATE_FLAGS_MAX = 100_000;

  private final ContentStore<Notebook, StoredContent> store;
  private final NotebookRuns runs;
  private final InteractiveCellRunner cells;
  private final CellAnalyzer analyzer;
  private final BackgroundCells backgroundCells;
  private final CollaborationService collaboration;
  private final NotebookCommentService comments;

  /** Whether a version of a notebook is a template, so that a list does not load every notebook. */
  private final Cache<String, Boolean> templates =
      Caffeine.newBuilder().maximumSize(TEMPLATE_FLAGS_MAX).build();

  NotebookService(
      ContentStore<Notebook, StoredContent> store,
      NotebookRuns runs,
      InteractiveCellRunner cells,
      CellAnalyzer analyzer,
      BackgroundCells backgroundCells,
      CollaborationService collaboration,
      NotebookCommentService comments) {
    this.store = store;
    this.runs = runs;
    this.cells = cells;
    this.analyzer = analyzer;
    this.backgroundCells = backgroundCells;
    this.collaboration = collaboration;
    this.comments = comments;
  }

  /** Returns the collaborative editing service. */
  public CollaborationService collaboration() {
    return collaboration;
  }

  /** Returns the comment service. */
  public NotebookCommentService comments() {
    return comments;
  }

  /** Lists the notebooks that the caller may view, sorted by title. */
  public List<NotebookSummary> list(Caller caller) {
    Set<String> favourites = store.listFavourites(caller);
    return store.list(caller).stream()
        .map(summary -> summary(caller, summary, favourites))
        .toList();
  }

  /** Lists the templates that the caller may view, sorted by title. */
  public List<NotebookSummary> listTemplates(Caller caller) {
    Set<String> slugs =
        store.list(caller).stream()
            .filter(summary -> isTemplate(caller, summary))
            .map(summary -> summary.key().slug())
            .collect(Collectors.toSet());
    return list(caller).stream().filter(summary -> slugs.contains(summary.slug())).toList();
  }

  private boolean isTemplate(Caller caller, ContentSummary summary) {
    Boolean known = templates.getIfPresent(versionKey(summary));
    if (known != null) {
      return known;
    }
    StoredContent stored = store.find(caller, Slug.parse(summary.key().slug())).orElse(null);
    if (stored == null) {
      return false;
    }
    boolean template = store.document(stored).at("/spec/template").asBoolean();
    templates.put(versionKey(stored.summary()), template);
    return template;
  }

  private static String versionKey(ContentSummary summary) {
    return summary.id() + "/" + summary.version();
  }

  /**
   * Returns a notebook and records the visit.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public NotebookResponse read(Caller caller, String slug) {
    StoredContent stored = store.read(caller, slug);
    return toResponse(caller, stored, withCurrentProblem(caller, stored));
  }

  /**
   * Like {@link #read}, but does not add the notebook to the caller's recent visits or to the audit
   * log. Used by reconcilers, for which {@code status.lastError} describes only the runs.
   */
  public NotebookResponse readWithoutVisit(Caller caller, String slug) {
    StoredContent stored = store.readWithoutVisit(caller, slug);
    ObjectNode document = store.document(stored);
    document.withObject("/status").remove(LAST_ERROR);
    return toResponse(caller, stored, document);
  }

  /**
   * Validates and stores a notebook. On failure the stored version is unchanged.
   *
   * @param json the Notebook resource
   * @param version the expected current version; empty to overwrite any version
   * @throws WeirException INVALID_RESOURCE listing all problems, TABLE_NOT_FOUND if every problem
   *     is a missing table, PERMISSION_DENIED, COMMIT_CONFLICT
   */
  public NotebookResponse put(Caller caller, String slug, String json, OptionalLong version) {
    Slug name = Slug.parse(slug);
    Notebook next = store.parse(name, json);
    AdditionalWrite beside =
        store.find(caller, name).map(old -> renamed(old, next)).orElse(AdditionalWrite.NONE);
    StoredContent stored = store.put(caller, name, json, ContentChange.by(caller, version, beside));
    collaboration.notifyExternalChange(caller.tenant(), stored.key().slug());
    return toResponse(caller, stored, store.document(stored));
  }

  /**
   * Performs a dry run of {@link #put}.
   *
   * @param json the Notebook resource
   * @throws WeirException if {@link #put} would fail
   */
  public void check(Caller caller, String slug, String json) {
    store.check(caller, Slug.parse(slug), json);
  }

  /** Lists the problems that changes to its tables have caused in a notebook. Runs no query. */
  public List<Problem> listQueryProblems(Caller caller, StoredContent stored) {
    return store.listQueryProblems(caller, stored);
  }

  /**
   * Deletes a notebook.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void delete(Caller caller, String slug) {
    Slug name = Slug.parse(slug);
    store.delete(caller, name);
    collaboration.notifyExternalChange(caller.tenant(), name.text());
  }

  /**
   * Lists a notebook's versions with author and time, newest first. Changes saved within the same
   * five minutes form one version.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public List<VersionResponse> listVersions(Caller caller, String slug) {
    return store.listVersions(caller, Slug.parse(slug));
  }

  /**
   * Returns a saved version of the resource.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public JsonNode readVersion(Caller caller, String slug, long version) {
    return store.readVersion(caller, Slug.parse(slug), version);
  }

  /**
   * Returns the notebook's last background run with its results.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if there is none, PERMISSION_DENIED
   */
  public NotebookRunResponse readRun(Caller caller, String slug) {
    Slug name = Slug.parse(slug);
    store.checkReader(caller, name);
    return runs.read(caller, name.text(), readableResults(caller, name));
  }

  /**
   * Lists the outcomes of the notebook's background runs, newest first.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public List<NotebookRunSummary> listRuns(Caller caller, String slug) {
    return runs.list(caller, store.readWithoutVisit(caller, slug).key().slug());
  }

  /**
   * Returns a cell's query in a form that runs without the notebook.
   *
   * @param json see {@link #run}
   * @throws WeirException INVALID_RESOURCE, RESOURCE_NOT_FOUND for an unknown cell,
   *     STATEMENT_NOT_SUPPORTED if the cell is not a query
   */
  public StandaloneStatement readStatement(Caller caller, String slug, String cell, String json) {
    Slug name = Slug.parse(slug);
    return analyzer.standalone(caller, name, store.parse(name, json).getSpec(), cell);
  }

  /**
   * Lists the cells that use any of the parameters.
   *
   * @param json see {@link #run}
   * @throws WeirException INVALID_RESOURCE
   */
  public DependentCells listDependents(
      Caller caller, String slug, List<String> parameters, String json) {
    Slug name = Slug.parse(slug);
    return analyzer.dependents(caller, name, store.parse(name, json).getSpec(), parameters);
  }

  /**
   * Returns the latest cell results that the caller may see.
   *
   * @param cell null for all cells; otherwise the cell whose last individual run is returned
   * @throws WeirException PERMISSION_DENIED
   */
  public List<CellRun> readResults(Caller caller, String slug, @Nullable String cell) {
    Slug name = Slug.parse(slug);
    store.checkReader(caller, name);
    List<CellRun> results =
        cell == null
            ? runs.readResults(caller, name.text())
            : runs.readResult(caller, name.text(), cell);
    return results.stream().filter(readableResults(caller, name)).toList();
  }

  /**
   * A result contains its SQL, and only editors may read the SQL of earlier versions. A result that
   * is newer than the saved version comes from an edit that viewers are following.
   */
  private Predicate<CellRun> readableResults(Caller caller, Slug slug) {
    StoredContent stored = store.find(caller, slug).orElse(null);
    if (stored == null || stored.summary().mayEdit(caller)) {
      return _ -> true;
    }
    CurrentCells current = new CurrentCells(store.document(stored));
    return run ->
        run.status().submittedEpochMillis() > stored.summary().updatedEpochMillis()
            || current.contain(run.name(), run.sql(), run.reads());
  }

  /**
   * Lists the caller's queued, running and failed background cells.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public List<CellProgress> listInBackground(Caller caller, String slug) {
    Slug name = Slug.parse(slug);
    store.checkReader(caller, name);
    return store
        .find(caller, name)
        .map(stored -> backgroundCells.list(caller, stored.summary()))
        .orElse(List.of());
  }

  /**
   * Runs a cell with the caller's privileges. The result is stored with the notebook if the caller
   * may edit it.
   *
   * @param json the caller's copy of the resource, possibly unsaved, with parameter values set as
   *     defaults; cells that the query does not reference may be omitted
   * @param background whether to run the cell as a job
   * @throws WeirException INVALID_RESOURCE, RESOURCE_NOT_FOUND for an unknown cell, QUEUE_FULL, or
   *     PERMISSION_DENIED for a background run by a user who may not edit the notebook
   */
  public StartedCell run(Caller caller, String slug, String cell, String json, boolean background) {
    Slug name = Slug.parse(slug);
    Notebook notebook = store.parse(name, json);
    ContentSummary editable =
        store
            .find(caller, name)
            .filter(stored -> store.isEditable(caller, stored, store.document(stored)))
            .map(StoredContent::summary)
            .orElse(null);
    if (!background) {
      return cells.start(caller, name, notebook.getSpec(), cell, editable);
    }
    if (editable == null) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Running a cell in the background requires permission to edit the notebook, "
              + "because the result is stored with the notebook.",
          "Run the cell in the foreground, or save a copy of the notebook.");
    }
    return backgroundCells.start(caller, editable, notebook.getSpec(), cell);
  }

  /**
   * Adds the last and next run to the status of the given Notebook resource, which the caller has
   * read from another store.
   */
  public void addRuns(Caller caller, Slug slug, ObjectNode resource) {
    runs.addTo(new ContentKey(caller.tenant(), ContentKind.NOTEBOOK, slug.text()), resource);
  }

  /**
   * Returns the database write that moves the comments and results of renamed cells to their new
   * cell names.
   */
  private AdditionalWrite renamed(StoredContent old, Notebook next) {
    return CellRenameDetector.follow(
        old.key(), store.document(old).path("spec"), ResourceWriter.toTree(next).path("spec"));
  }

  /** Validates a notebook again if it was saved with a problem, which may have been fixed since. */
  private ObjectNode withCurrentProblem(Caller caller, StoredContent stored) {
    ObjectNode document = store.document(stored);
    ObjectNode status = document.withObject("/status");
    if (status.has(LAST_ERROR)) {
      try {
        JsonNode current = store.revalidate(caller, stored).status();
        status.remove(LAST_ERROR);
        if (current.has(LAST_ERROR)) {
          status.set(LAST_ERROR, current.get(LAST_ERROR));
        }
      } catch (WeirException e) {
        LOG.debug("cannot validate a notebook: notebook={}", stored.key().slug(), e);
      }
    }
    return document;
  }

  private NotebookResponse toResponse(Caller caller, StoredContent stored, ObjectNode document) {
    String slug = stored.key().slug();
    runs.addTo(stored.key(), document);
    return new NotebookResponse(
        slug,
        document,
        store.listFavourites(caller).contains(slug),
        stored.version(),
        stored.summary().owner(),
        store.isEditable(caller, stored, document));
  }

  private NotebookSummary summary(Caller caller, ContentSummary summary, Set<String> favourites) {
    String problem = store.findProblem(caller, summary.key()).orElse(null);
    return new NotebookSummary(
        summary.key().slug(),
        summary.title(),
        summary.parts(),
        favourites.contains(summary.key().slug()),
        summary.updatedEpochMillis(),
        problem == null,
        problem,
        summary.owner());
  }
}
