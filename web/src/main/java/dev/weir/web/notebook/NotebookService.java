package dev.weir.web.notebook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentChange;
import dev.weir.content.Slug;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.CellProgress;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentSummary;
import dev.weir.database.NotebookCommentRepository;
import dev.weir.database.StoredBeside;
import dev.weir.database.StoredContent;
import dev.weir.web.api.CellRun;
import dev.weir.web.api.NotebookAnswer;
import dev.weir.web.api.NotebookRunAnswer;
import dev.weir.web.api.NotebookSummary;
import dev.weir.web.api.StartedCell;
import dev.weir.web.api.VersionAnswer;
import dev.weir.web.collaboration.CellNames;
import dev.weir.web.collaboration.SharedNotebooks;
import dev.weir.web.content.ContentShelf;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Notebooks: list, read, store, delete. Thread-safe. */
public final class NotebookService {
  private final ContentShelf<Notebook, StoredContent> shelf;
  private final NotebookRuns runs;
  private final CellRuns cells;
  private final BackgroundCells backgroundCells;
  private final SharedNotebooks together;
  private final NotebookComments comments;

  NotebookService(
      ContentShelf<Notebook, StoredContent> shelf,
      NotebookRuns runs,
      CellRuns cells,
      BackgroundCells backgroundCells,
      SharedNotebooks together,
      NotebookComments comments) {
    this.shelf = shelf;
    this.runs = runs;
    this.cells = cells;
    this.backgroundCells = backgroundCells;
    this.together = together;
    this.comments = comments;
  }

  /** Where people write them at the same time. */
  public SharedNotebooks together() {
    return together;
  }

  /** What people say about them. */
  public NotebookComments comments() {
    return comments;
  }

  /** Every notebook of the tenant, by title. */
  public List<NotebookSummary> list(Caller caller) {
    Set<String> favourites = shelf.listFavourites(caller);
    return shelf.list(caller).stream()
        .map(summary -> summary(caller, summary, favourites))
        .toList();
  }

  /**
   * One notebook; the visit is noted.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public NotebookAnswer read(Caller caller, String slug) {
    return answer(caller, shelf.read(caller, slug));
  }

  /** As {@link #read}, but records neither a visit nor an audit entry. For reconcilers. */
  public NotebookAnswer readWithoutVisit(Caller caller, String slug) {
    return answer(caller, shelf.readWithoutVisit(caller, slug));
  }

  /**
   * Checks and stores a notebook.
   *
   * @param json the resource
   * @param version that the caller has read; empty: any
   * @throws WeirException INVALID_RESOURCE with every problem, TABLE_NOT_FOUND when all of them are
   *     tables that are not there, PERMISSION_DENIED, COMMIT_CONFLICT: the old one stays
   */
  public NotebookAnswer put(Caller caller, String slug, String json, OptionalLong version) {
    Slug name = Slug.parse(slug);
    Notebook next = shelf.parse(name, json);
    StoredBeside beside =
        shelf.find(caller, name).map(old -> renamed(old, next)).orElse(StoredBeside.NOTHING);
    StoredContent stored = shelf.put(caller, name, json, ContentChange.by(caller, version, beside));
    together.changed(caller.tenant(), stored.key().slug());
    return answer(caller, stored);
  }

  /**
   * Whether {@link #put} would be refused; nothing is stored.
   *
   * @param json the resource
   * @throws WeirException as {@link #put} does
   */
  public void check(Caller caller, String slug, String json) {
    shelf.check(caller, Slug.parse(slug), json);
  }

  /**
   * Deletes a notebook.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void delete(Caller caller, String slug) {
    Slug name = Slug.parse(slug);
    shelf.delete(caller, name);
    together.changed(caller.tenant(), name.text());
  }

  /**
   * The versions of a notebook, the newest first, each with its author and its time. All changes
   * that are saved within the same five minutes make one version.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public List<VersionAnswer> listVersions(Caller caller, String slug) {
    return shelf.listVersions(caller, Slug.parse(slug));
  }

  /**
   * The resource of one version.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public JsonNode readVersion(Caller caller, String slug, long version) {
    return shelf.readVersion(caller, Slug.parse(slug), version);
  }

  /**
   * The last time that a notebook ran by itself, with its results.
   *
   * @throws WeirException RESOURCE_NOT_FOUND when it has not, PERMISSION_DENIED
   */
  public NotebookRunAnswer readRun(Caller caller, String slug) {
    Slug name = Slug.parse(slug);
    shelf.checkReader(caller, name);
    return runs.read(caller, name.text());
  }

  /**
   * The last result of each cell that the caller may see.
   *
   * @param cell null: all; else only what somebody gave it who ran it
   * @throws WeirException PERMISSION_DENIED
   */
  public List<CellRun> readResults(Caller caller, String slug, @Nullable String cell) {
    Slug name = Slug.parse(slug);
    shelf.checkReader(caller, name);
    return cell == null
        ? runs.readResults(caller, name.text())
        : runs.readResult(caller, name.text(), cell);
  }

  /**
   * Cells that the caller runs in the background, and those of which that failed.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public List<CellProgress> listInBackground(Caller caller, String slug) {
    Slug name = Slug.parse(slug);
    shelf.checkReader(caller, name);
    return backgroundCells.list(caller, name);
  }

  /**
   * Runs a cell with the rights of the caller. What somebody runs who may change the notebook stays
   * with it.
   *
   * @param json the resource as the caller has it, saved or not, with the values of parameters as
   *     their defaults; cells that the query does not need may be left out
   * @param background whether it is left to the workers
   * @throws WeirException INVALID_RESOURCE, RESOURCE_NOT_FOUND for the cell, QUEUE_FULL,
   *     PERMISSION_DENIED in the background for who may not change the notebook
   */
  public StartedCell run(Caller caller, String slug, String cell, String json, boolean background) {
    Slug name = Slug.parse(slug);
    Notebook notebook = shelf.parse(name, json);
    boolean kept =
        shelf
            .find(caller, name)
            .filter(stored -> shelf.isEditable(caller, stored, shelf.document(stored)))
            .isPresent();
    if (!background) {
      return cells.start(caller, name, notebook.getSpec(), cell, kept);
    }
    if (!kept) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only who may change a notebook runs its cells in the background: it keeps the results.",
          "Run the cell without that, or save a copy of the notebook.");
    }
    return backgroundCells.start(caller, name, notebook.getSpec(), cell);
  }

  /**
   * Puts the last and the next run into the status of a notebook, of which another copy is kept.
   */
  public void addRuns(Caller caller, Slug slug, ObjectNode resource) {
    runs.addTo(
        caller, new ContentKey(caller.tenant(), ContentKind.NOTEBOOK, slug.text()), resource);
  }

  /** Lets comments follow cells that have another name now. */
  private StoredBeside renamed(StoredContent old, Notebook next) {
    return NotebookCommentRepository.renamed(
        old.key(),
        CellNames.renamed(
            shelf.document(old).path("spec"), ResourceWriter.toTree(next).path("spec")));
  }

  private NotebookAnswer answer(Caller caller, StoredContent stored) {
    String slug = stored.key().slug();
    ObjectNode document = shelf.document(stored);
    runs.addTo(caller, stored.key(), document);
    return new NotebookAnswer(
        slug,
        document,
        shelf.listFavourites(caller).contains(slug),
        stored.version(),
        stored.summary().owner(),
        shelf.isEditable(caller, stored, document));
  }

  private NotebookSummary summary(Caller caller, ContentSummary summary, Set<String> favourites) {
    String problem = shelf.findProblem(caller, summary.key()).orElse(null);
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
