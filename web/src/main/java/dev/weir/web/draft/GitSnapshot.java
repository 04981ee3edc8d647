package dev.weir.web.draft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.RepositorySettings;
import dev.weir.web.api.draft.SourceFile;
import java.io.IOException;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.transport.CredentialsProvider;
import org.eclipse.jgit.transport.PushResult;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.TransportHttp;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.transport.UsernamePasswordCredentialsProvider;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.PathFilter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest commit of a repository's deployed branch, fetched into memory. Errors leave the Git
 * server's own output to the log, because it can describe the rest of the repository. Single-use.
 */
final class GitSnapshot implements AutoCloseable {
  static final int FILE_BYTES_MAX = 2 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(GitSnapshot.class);
  private static final int FETCH_MEBIBYTES_MAX = 32;
  private static final int TIMEOUT_SECONDS = 20;
  private static final String BASE = "refs/remotes/origin/base";

  private final RepositorySettings settings;
  private final @Nullable CredentialsProvider credentials;
  private final LimitedConnections connections =
      new LimitedConnections((long) FETCH_MEBIBYTES_MAX << 20);
  private final Repository repository = new ShallowRepository();

  GitSnapshot(RepositorySettings settings, SecretFolder secrets) {
    this.settings = settings;
    this.credentials =
        settings.getSecret().isEmpty()
            ? null
            : new UsernamePasswordCredentialsProvider(
                secret(secrets, settings, "username"), secret(secrets, settings, "password"));
    // A redirect would send the credentials to a host that the Warehouse does not name.
    repository.getConfig().setBoolean("http", null, "followRedirects", false);
  }

  private static String secret(SecretFolder secrets, RepositorySettings settings, String key) {
    return secrets
        .find(settings.getSecret(), key)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.INVALID_CONFIGURATION,
                    "The repository's secret has no key \"" + key + "\".",
                    "Ask an administrator to check spec.repositories in the Warehouse."));
  }

  /** Fetches the commit, and visits the YAML and JSON files of the configured directory. */
  void fetch(Consumer<SourceFile> visitor) {
    try (Transport transport = open();
        TreeWalk walk = new TreeWalk(repository)) {
      transport.setDepth(1);
      transport.fetch(
          NullProgressMonitor.INSTANCE,
          List.of(new RefSpec(Constants.R_HEADS + settings.getBranch() + ":" + BASE)));
      walk.addTree(base().getTree());
      walk.setRecursive(true);
      String directory = settings.getPath().replaceAll("^(\\.?/)+|^\\.$|/+$", "");
      if (!directory.isEmpty()) {
        walk.setFilter(PathFilter.create(directory));
      }
      while (walk.next()) {
        if ((walk.getRawMode(0) & FileMode.TYPE_MASK) == FileMode.TYPE_FILE
            && walk.getNameString().matches(".+\\.(ya?ml|json)")) {
          read(walk).ifPresent(visitor);
        }
      }
    } catch (IOException | URISyntaxException | IllegalArgumentException e) {
      throw failure("The branch '" + settings.getBranch() + "' cannot be fetched", e);
    }
  }

  /** Returns empty for a file that is too large or is not UTF-8. */
  private static Optional<SourceFile> read(TreeWalk walk) throws IOException {
    ObjectReader reader = walk.getObjectReader();
    if (reader.getObjectSize(walk.getObjectId(0), Constants.OBJ_BLOB) > FILE_BYTES_MAX) {
      return Optional.empty();
    }
    byte[] bytes = reader.open(walk.getObjectId(0)).getBytes(FILE_BYTES_MAX);
    String text = new String(bytes, UTF_8);
    return Arrays.equals(bytes, text.getBytes(UTF_8))
        ? Optional.of(new SourceFile(walk.getPathString(), text))
        : Optional.empty();
  }

  /**
   * Commits a change on the fetched commit and pushes it as a new branch.
   *
   * @return the commit's ID
   */
  String push(SourceChange change, String branch, PersonIdent author, String message) {
    try (Transport transport = open()) {
      String commit = commit(change, author, message).name();
      // Expecting the zero ID ensures that no existing branch moves.
      RemoteRefUpdate update =
          new RemoteRefUpdate(
              repository, commit, Constants.R_HEADS + branch, false, null, ObjectId.zeroId());
      PushResult result = transport.push(NullProgressMonitor.INSTANCE, List.of(update));
      return switch (update.getStatus()) {
        case OK -> commit;
        case UP_TO_DATE, REJECTED_REMOTE_CHANGED ->
            throw new WeirException(
                ErrorCode.ALREADY_EXISTS,
                "This change was already proposed as the branch '" + branch + "'.",
                "Open a pull request for that branch, or change the draft.");
        default -> throw rejection(branch, update, result);
      };
    } catch (IOException | URISyntaxException e) {
      throw failure("The push of the branch '" + branch + "' failed", e);
    }
  }

  private ObjectId commit(SourceChange change, PersonIdent author, String message)
      throws IOException {
    try (ObjectInserter inserter = repository.newObjectInserter();
        ObjectReader reader = repository.newObjectReader()) {
      DirCache index = DirCache.read(reader, base().getTree());
      index
          .getEntry(change.path())
          .setObjectId(inserter.insert(Constants.OBJ_BLOB, change.after().file().getBytes(UTF_8)));
      CommitBuilder commit = new CommitBuilder();
      commit.setTreeId(index.writeTree(inserter));
      commit.setParentId(base());
      commit.setAuthor(author);
      commit.setCommitter(author);
      commit.setMessage(message);
      ObjectId id = inserter.insert(commit);
      inserter.flush();
      return id;
    }
  }

  private RevCommit base() throws IOException {
    return repository.parseCommit(repository.resolve(BASE));
  }

  private Transport open() throws IOException, URISyntaxException {
    if (!settings.getUrl().matches("https?://.+")) {
      throw new URISyntaxException(settings.getUrl(), "not an HTTP URL");
    }
    TransportHttp transport =
        (TransportHttp) Transport.open(repository, new URIish(settings.getUrl()));
    transport.setHttpConnectionFactory(connections);
    transport.setCredentialsProvider(credentials);
    transport.setTimeout(TIMEOUT_SECONDS);
    return transport;
  }

  private static WeirException rejection(String branch, RemoteRefUpdate update, PushResult result) {
    LOG.warn(
        "a push was rejected: branch={} output={}",
        branch,
        Excerpts.of(result.getMessages().replaceAll("\\s+", " "), 2_000));
    String reason = Objects.requireNonNullElse(update.getMessage(), "no reason was given");
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "The repository rejected the branch '" + branch + "': " + Excerpts.of(reason, 200) + ".",
        "The draft is unchanged. Download the patch, or ask an administrator to allow the push.");
  }

  private WeirException failure(String action, Exception cause) {
    LOG.warn("a Git request failed: url={} error={}", settings.getUrl(), cause.toString());
    if (connections.isExceeded()) {
      return new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          action + ": its files take more than " + FETCH_MEBIBYTES_MAX + " MiB.",
          "Create a patch from your own copy of the source file.");
    }
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        action + ": " + describe(cause) + ".",
        "The draft is unchanged. Try again, or ask an administrator to check spec.repositories in"
            + " the Warehouse. The server log has the details.");
  }

  private String describe(Exception cause) {
    return switch (connections.lastStatus()) {
      case 401 -> "the Git server refused the credentials";
      case 403 -> "the credentials lack the permission";
      case 404 -> "the repository does not exist, or the credentials have no access to it";
      case 301, 302, 303, 307, 308 -> "the repository's URL redirects to another one";
      case 200 -> "the branch does not exist, or the transfer was interrupted";
      case 0 ->
          cause.getCause() instanceof SSLException
              ? "the Git server's certificate is not trusted"
              : "the Git server cannot be reached";
      default -> "the Git server returned the status " + connections.lastStatus();
    };
  }

  @Override
  public void close() {
    repository.close();
  }
}
