package dev.weir.web.sharing;

import dev.weir.content.ResourceDocument;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.sharing.SharingGrant;
import dev.weir.web.api.sharing.UnsharedModel;
import dev.weir.web.content.ContentStore;
import java.util.List;
import java.util.stream.Stream;

/** Finds the models of an object that its recipients cannot open. Thread-safe. */
record UnsharedModels(ContentRepository repository, UserDirectory users) {
  /** Lists the models that a dashboard's structured queries and filters are bound to. */
  List<String> listBound(ContentSummary content) {
    Referrer referrer = Referrer.of(content);
    return referrer.references().keySet().stream()
        .filter(name -> name.kind() == ContentKind.MODEL)
        .flatMap(name -> new ContentReferences(repository).find(referrer, name).stream())
        .map(model -> model.key().slug())
        .toList();
  }

  /**
   * Lists the models, sorted by slug.
   *
   * @param sharing the sharing of the object
   * @param bound the result of {@link #listBound}
   * @param inSql the models that the object's SQL names
   */
  List<UnsharedModel> list(Caller caller, Sharing sharing, List<String> bound, List<String> inSql) {
    return Stream.concat(bound.stream(), inSql.stream())
        .distinct()
        .sorted()
        .flatMap(
            slug ->
                repository.find(new ContentKey(caller.tenant(), ContentKind.MODEL, slug)).stream())
        // SQL can name any model, which must not reveal whether it exists.
        .filter(model -> model.summary().mayRead(caller) || bound.contains(model.key().slug()))
        .map(model -> describe(caller, sharing, model, inSql.contains(model.key().slug())))
        .filter(model -> model.everyone() || !model.recipients().isEmpty())
        .toList();
  }

  private UnsharedModel describe(
      Caller caller, Sharing sharing, StoredContent stored, boolean inSql) {
    ContentSummary model = stored.summary();
    boolean managed = ContentStore.isManaged(ResourceDocument.read(stored.resource()));
    return new UnsharedModel(
        model.key().slug(),
        model.mayRead(caller) ? model.title() : model.key().slug(),
        model.owner(),
        inSql,
        sharing.audience() == Sharing.Audience.EVERYONE
            && model.sharing().audience() != Sharing.Audience.EVERYONE,
        sharing.grants().stream()
            .filter(grant -> isExcluded(model, grant))
            .map(
                grant ->
                    new SharingGrant(
                        grant.user() ? grant.name() : null,
                        grant.user() ? null : grant.name(),
                        false))
            .toList(),
        managed,
        !managed && caller.viewer() == null && model.isOwnedBy(caller));
  }

  private boolean isExcluded(ContentSummary model, Sharing.Grant grant) {
    String tenant = model.key().tenant();
    return (grant.user() ? users.find(tenant, grant.id()) : users.findGuest(tenant, grant.id()))
        .filter(recipient -> !model.mayRead(recipient))
        .isPresent();
  }
}
