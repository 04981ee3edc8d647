package dev.weir.worker.run;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.TeamDefinition;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.report.BucketRecipient;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;

/**
 * Decides whether the notebooks, reports and row retention of teams run, and which Secrets they
 * read. Thread-safe.
 */
public final class TeamContent {
  private final TeamDirectory teams;
  private final OwnershipStore owners;

  public TeamContent(MetaServiceBlockingStub meta) {
    this.teams = new TeamDirectory(new MetaServiceCalls(meta));
    this.owners = new OwnershipStore(meta);
  }

  /** Returns whether {@link #requireActive} refuses the object. */
  public boolean isSuspended(ContentSummary content) {
    try {
      requireActive(content);
      return false;
    } catch (WeirException e) {
      if (e.code() != ErrorCode.PERMISSION_DENIED) {
        throw e;
      }
      return true;
    }
  }

  /** Throws PERMISSION_DENIED if the object belongs to a team and is suspended. */
  void requireActive(ContentSummary content) {
    if (!content.identity().declared()) {
      return;
    }
    ContentKey key = content.key();
    if (Teams.isTeam(content.ownerId())) {
      teams.requireActive(key.tenant(), content.ownerId(), key.kind().label());
      if (owners
          .find(key.tenant(), ManagedKind.valueOf(key.kind().name()), key.slug())
          .filter(Ownership::released)
          .isPresent()) {
        throw suspended(key, "its resource was deleted", "Apply the resource again.");
      }
    } else if (isOwnTeam(namespaceOf(key))) {
      throw suspended(
          key,
          "it has not been applied with the role of its namespace",
          "See the status of its resource.");
    }
  }

  /**
   * Throws PERMISSION_DENIED if the table belongs to a suspended team.
   *
   * @param marked whether the table has the mark of a resource. It retains the mark, and its row
   *     retention, if the resource is deleted during a suspension
   */
  public void requireRowRetention(String tenant, String table, boolean marked) {
    try {
      owners
          .find(tenant, ManagedKind.TABLE, table)
          .filter(owner -> marked || !owner.released())
          .map(Ownership::team)
          .ifPresent(team -> teams.requireActive(tenant, Teams.id(team), "table"));
    } catch (WeirException e) {
      throw new WeirException(
          e.code(),
          "The expired rows of " + table + " were not deleted. " + e.getMessage(),
          e.hint(),
          e);
    }
  }

  /**
   * Locates a report's Secret in the secret folder. Those of the Warehouse's namespace have their
   * own names.
   *
   * @param author the principal as which the report runs
   */
  public SecretKeyRef resolveSecret(Caller author, SecretKeyRef ref) {
    return Teams.findNamespace(author.id())
        .filter(namespace -> !isOwnTeam(namespace))
        .map(
            namespace ->
                new SecretKeyRef(Teams.SECRETS, Teams.secretKey(namespace, ref.name(), ref.key())))
        .orElse(ref);
  }

  /** Throws PERMISSION_DENIED if a report's author may not write to its prefix. */
  public void requireUsable(Caller author, BucketRecipient bucket) {
    bucket.requireUsableBy(author, teams.list());
  }

  private static String namespaceOf(ContentKey key) {
    int end = key.slug().indexOf('~');
    return end < 0 ? ApiGroup.DEFAULT_NAMESPACE : key.slug().substring(0, end);
  }

  private boolean isOwnTeam(String namespace) {
    return teams.find(namespace).filter(TeamDefinition::getOwn).isPresent();
  }

  private static WeirException suspended(ContentKey key, String cause, String hint) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "The %s '%s' is suspended, because %s.".formatted(key.kind().label(), key.slug(), cause),
        hint);
  }
}
