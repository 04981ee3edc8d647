package dev.weir.web.draft;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.RepositorySettings;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.api.draft.PatchResponse;
import dev.weir.web.api.draft.ProposalResponse;
import dev.weir.web.api.draft.SourceFile;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.PersonIdent;
import org.jspecify.annotations.Nullable;

/**
 * Turns a draft into a patch or a branch. It changes neither the draft nor its source. Thread-safe.
 */
public final class ProposalService {
  private static final int MESSAGE_LENGTH_MAX = 5_000;
  private static final int PATH_LENGTH_MAX = 1_000;
  private static final int BRANCH_PART_MAX = 60;

  private final DraftService drafts;
  private final Supplier<WarehouseSettings> settings;
  private final SecretFolder secrets;
  private final UserDirectory users;
  private final AuditLog audit;
  private final ProposalLimiter limiter = new ProposalLimiter();

  public ProposalService(
      DraftService drafts,
      Supplier<WarehouseSettings> settings,
      SecretFolder secrets,
      UserDirectory users,
      AuditLog audit) {
    this.drafts = drafts;
    this.settings = settings;
    this.secrets = secrets;
    this.users = users;
    this.audit = audit;
  }

  /**
   * Returns a draft's change as a patch.
   *
   * @param file the caller's copy of the source file; null to read the repository
   * @throws WeirException COMMIT_CONFLICT if the source has changed, UNAVAILABLE if Git fails
   */
  public PatchResponse createPatch(
      Caller caller, String kind, String slug, @Nullable SourceFile file) {
    DraftService.SpecChange change = drafts.compare(caller, kind, slug);
    SourceChange edited =
        file == null ? withRepository(caller, change, (_, found) -> found) : edit(file, change);
    return edited
        .toPatch()
        .map(patch -> new PatchResponse(edited.path(), patch))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_INPUT_FILE,
                    "A patch would include the first line of the file's next document.",
                    "Push a branch instead, or put the '---' on a line of its own."));
  }

  /**
   * Pushes a draft's change as one commit on a new branch.
   *
   * @throws WeirException like {@link #createPatch}, and PERMISSION_DENIED if the push is rejected
   */
  public ProposalResponse push(Caller caller, String kind, String slug, @Nullable String message) {
    if (message == null
        || message.isBlank()
        || message.length() > MESSAGE_LENGTH_MAX
        || message.indexOf(0) >= 0) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The message must have 1 to " + MESSAGE_LENGTH_MAX + " characters, and no NUL.",
          "Describe the change for its reviewers.");
    }
    DraftService.SpecChange change = drafts.compare(caller, kind, slug);
    String email =
        users
            .findEmail(caller.tenant(), caller.id())
            .orElse(sanitize(caller.principal()) + "@weir.invalid");
    PersonIdent author = new PersonIdent(caller.principal(), email);
    // The name depends only on the change, so that a repeated request adds no second branch.
    String branch =
        "weir/%s/%s-%s"
            .formatted(
                sanitize(caller.principal()),
                sanitize(change.key().slug()),
                Sha256.hex(slug + change.after(), 4));
    String object = change.label() + " as " + branch;
    try {
      String commit =
          withRepository(
              caller,
              change,
              (git, edited) -> git.push(edited, branch, author, message.strip() + "\n"));
      audit.record(caller, "propose", object, AuditLog.OK);
      return new ProposalResponse(branch, commit);
    } catch (WeirException e) {
      // Permission denials are audited centrally by the HTTP layer.
      if (e.code() != ErrorCode.PERMISSION_DENIED) {
        audit.record(caller, "propose", object, e.code().name());
      }
      throw e;
    }
  }

  private <T> T withRepository(
      Caller caller,
      DraftService.SpecChange change,
      BiFunction<GitSnapshot, SourceChange, T> action) {
    RepositorySettings repository = loadRepository(caller, change.slug().namespace());
    return limiter.run(
        caller,
        () -> {
          try (GitSnapshot git = new GitSnapshot(repository, secrets)) {
            SourceSearch search = new SourceSearch(change);
            git.fetch(search::visit);
            return action.apply(git, search.edit("The repository"));
          }
        });
  }

  private RepositorySettings loadRepository(Caller caller, String namespace) {
    String hint =
        "Create a patch from your own copy of the source file, or ask an administrator to change"
            + " spec.repositories in the Warehouse.";
    List<RepositorySettings> found =
        settings.get().getRepositoriesList().stream()
            .filter(repository -> repository.getNamespace().equals(namespace))
            .toList();
    if (found.size() != 1) {
      throw new WeirException(
          found.isEmpty() ? ErrorCode.RESOURCE_NOT_FOUND : ErrorCode.INVALID_CONFIGURATION,
          "%s repository is configured for the namespace '%s'."
              .formatted(found.isEmpty() ? "No" : "More than one", namespace),
          hint);
    }
    List<String> roles = found.getFirst().getRolesList();
    if (!caller.admin() && Collections.disjoint(roles, caller.roles())) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Your roles may not use the repository of the namespace '" + namespace + "'.",
          hint);
    }
    return found.getFirst();
  }

  private static SourceChange edit(SourceFile file, DraftService.SpecChange change) {
    if (file.text() == null
        || file.text().length() > GitSnapshot.FILE_BYTES_MAX
        || file.path() == null
        || file.path().length() > PATH_LENGTH_MAX
        || Stream.of(file.path().split("/", -1)).anyMatch(part -> part.matches("\\.{0,2}"))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The source file needs a relative path, and a text of at most 2 MiB.",
          "Specify its path from the repository's root, such as dashboards/sales.yaml.");
    }
    SourceSearch search = new SourceSearch(change);
    search.visit(file);
    return search.edit("The file");
  }

  private static String sanitize(String name) {
    String safe = name.replaceAll("[^A-Za-z0-9_]+", "-");
    return safe.substring(0, Math.min(safe.length(), BRANCH_PART_MAX));
  }
}
