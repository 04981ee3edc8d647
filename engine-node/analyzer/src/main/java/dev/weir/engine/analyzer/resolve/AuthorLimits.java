package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.ViewAuthors;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Limits what {@linkplain Caller#unattended unattended} work reads through a view to the
 * permissions that the caller has in common with the authors of that view and of the views around
 * it. Used for one expansion of a statement by one thread.
 */
final class AuthorLimits {
  private final RelationSource source;
  private final Caller caller;
  private final Collection<Relation> fetched;
  private final Map<List<String>, Map<RelationName, Relation>> limited = new HashMap<>();
  private final Map<List<String>, CaseInsensitiveLookup> listings = new HashMap<>();
  private @Nullable String schemaVersion;

  /**
   * @param fetched the statement's relations, with the caller's own policies
   */
  AuthorLimits(RelationSource source, Caller caller, Collection<Relation> fetched) {
    this.source = source;
    this.caller = caller;
    this.fetched = fetched;
  }

  /** Returns the authors who limit a view's query, given those of the enclosing views. */
  List<String> inside(Relation view, List<String> outer, IcebergMetadataCache metadata) {
    if (!caller.unattended()) {
      return outer;
    }
    List<String> own = ViewAuthors.of(metadata.view(view.getMetadataLocation()).properties());
    return Stream.concat(outer.stream(), own.stream()).distinct().sorted().toList();
  }

  /**
   * Returns a relation with the policy under which a view reads it.
   *
   * @throws WeirException PERMISSION_DENIED if an author may not read it, or was dropped
   */
  Relation apply(Relation relation, ResolvedView view) {
    RelationName name = RelationName.of(relation.getName());
    Relation common = limited.computeIfAbsent(view.authors(), authors -> fetch(view)).get(name);
    if (common == null || !common.getPolicy().getPrivilegesList().contains(Privilege.SELECT)) {
      String missing =
          NativeQueries.isVirtual(name)
              ? "NATIVE QUERY on the connection " + name.namespace()
              : "SELECT on " + name;
      throw denied(view, "they do not include " + missing, null);
    }
    if (!common.getUuid().equals(relation.getUuid())) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          name + " was replaced while the statement was resolved",
          "Try again.");
    }
    return relation.toBuilder().setPolicy(common.getPolicy()).build();
  }

  /**
   * Checks that the authors of a macro see the same values of a relation as the calling query.
   *
   * @param owner the view that has the query; null for the statement
   * @throws WeirException PERMISSION_DENIED
   */
  void requireSameRows(RelationName name, @Nullable ResolvedView owner, ResolvedView macro) {
    Relation own =
        fetched.stream()
            .filter(relation -> RelationName.of(relation.getName()).equals(name))
            .findFirst()
            .orElseThrow();
    Policy read = (owner == null ? own : apply(own, owner)).getPolicy();
    Relation common = limited.computeIfAbsent(macro.authors(), authors -> fetch(macro)).get(name);
    if (common == null
        || !common.getPolicy().getPrivilegesList().contains(Privilege.SELECT)
        || !common.getPolicy().getRowFiltersList().equals(read.getRowFiltersList())
        || !common.getPolicy().getColumnMasksMap().equals(read.getColumnMasksMap())) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "unattended work cannot call the macro %s in a query of %s: its body could read values that are hidden from its authors"
              .formatted(MacroNames.shown(macro.name().toString()), name),
          "Review the macro, then run CREATE OR REPLACE MACRO to become its author.");
    }
  }

  private Map<RelationName, Relation> fetch(ResolvedView view) {
    List<RelationName> names =
        fetched.stream().map(relation -> RelationName.of(relation.getName())).distinct().toList();
    Map<RelationName, Relation> relations = new HashMap<>();
    try {
      source
          .resolve(caller.withLimits(view.authors()), names)
          .getRelationsList()
          .forEach(relation -> relations.put(RelationName.of(relation.getName()), relation));
    } catch (WeirException e) {
      throw e.code() == ErrorCode.PERMISSION_DENIED
          ? denied(view, "an author was dropped, or must sign in again to renew expired roles", e)
          : e;
    }
    return relations;
  }

  /**
   * Returns the system views as the caller and the authors all see them.
   *
   * @param own the caller's lookup
   * @throws WeirException PERMISSION_DENIED if the statement needs two different listings
   */
  ResolvedSchemaView schema(
      CaseInsensitiveLookup own, List<String> authors, IcebergMetadataCache metadata) {
    CaseInsensitiveLookup lookup =
        authors.isEmpty()
            ? own
            : listings.computeIfAbsent(
                authors, ids -> new CaseInsensitiveLookup(source, caller.withLimits(ids)));
    ResolvedSchemaView schema = lookup.schema(metadata);
    if (schemaVersion != null && !schemaVersion.equals(schema.version())) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "the statement reads system views with the permissions of authors who see different tables",
          "Read the system views directly instead of through a view.");
    }
    schemaVersion = schema.version();
    return schema;
  }

  /** Returns whether two resolutions of one table have the same rows and columns. */
  static boolean hasSameRows(ResolvedRelation first, ResolvedRelation second) {
    return first.version().equals(second.version())
        && restrictions(first).equals(restrictions(second));
  }

  private static Policy restrictions(ResolvedRelation relation) {
    return relation.policy().toBuilder().clearPrivileges().clearWritePolicies().clearHash().build();
  }

  private WeirException denied(ResolvedView view, String reason, @Nullable Throwable cause) {
    String names =
        String.join(" and ", view.authors().stream().map(caller::describeAuthor).toList());
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "unattended work reads the view "
            + view.name()
            + " with the permissions of its authors ("
            + names
            + "), but "
            + reason,
        "Review the view and any view that reads it, then run CREATE OR REPLACE VIEW to become the author.",
        cause);
  }
}
