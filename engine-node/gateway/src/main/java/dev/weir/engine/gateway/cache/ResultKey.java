package dev.weir.engine.gateway.cache;

import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.execution.statement.LongDecimals;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterLimits;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result cache key: exactly the inputs that a result depends on, so requests with equal keys
 * have equal results. A new commit, a changed policy or a different filter yields a new key, so
 * entries never need invalidation.
 *
 * @param normalForm the digest of the statement's {@link NormalForm}; on a Trino cluster, its
 *     fingerprint, which names the engine; also its fingerprint if a filter depends on aliases
 * @param parameters the parameters' types and values
 * @param filters the request's table filters
 * @param relations every relation with its pinned version and the hash of the caller's policy
 * @param policies {@code relations} without the versions; it only marks those that are read in the
 *     past
 * @param scope tenant, default namespace, session time zone, and the caller's name if the statement
 *     may use it
 * @param rowsMax row count at which the result is truncated
 */
public record ResultKey(
    String normalForm,
    List<String> parameters,
    List<TableFilter> filters,
    String relations,
    String policies,
    String scope,
    long rowsMax) {

  public static ResultKey of(
      ParsedStatement statement,
      QueryContext context,
      ClusterLimits cluster,
      Resolution resolution,
      long rowsMax) {
    QueryRequest request = context.request();
    String user = resolution.mayUseUser(statement) ? "|" + context.caller().principal() : "";
    // A cached result is not checked for rounding again, and the check depends on the dialect.
    String checked =
        LongDecimals.mayBeRounded(statement, resolution, context)
            ? "|translated=" + context.translated()
            : "";
    return new ResultKey(
        cluster.isTrino() || choosesRoles(request)
            ? statement.fingerprint()
            : NormalFormDigests.of(statement, context.defaultNamespace(), resolution),
        request.parameters().stream().map(ResultKey::text).toList(),
        request.filters(),
        describe(resolution, (key, relation) -> key + "=" + relation.version()),
        describe(resolution, (key, _) -> key.name() + (key.pin().equals(Pin.NOW) ? "" : "@")),
        context.caller().tenant()
            + "|"
            + context.defaultNamespace()
            + "|"
            + request.timeZone()
            + user
            + checked,
        rowsMax);
  }

  private static String describe(
      Resolution resolution, BiFunction<RelationKey, ResolvedRelation, String> label) {
    return resolution.relations().entrySet().stream()
        .map(
            entry ->
                label.apply(entry.getKey(), entry.getValue())
                    + "#"
                    + entry.getValue().policy().getHash())
        .sorted()
        .collect(Collectors.joining("\n"));
  }

  /** The normal form ignores aliases, by which such a filter recognizes a role. */
  private static boolean choosesRoles(QueryRequest request) {
    for (TableFilter filter : request.filters()) {
      FilterReach reach = filter.reach();
      if (reach != null && (!reach.roles().isEmpty() || reach.modelRole() != null)) {
        return true;
      }
    }
    return false;
  }

  private static String text(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case byte[] bytes -> "bytes:" + HexFormat.of().formatHex(bytes);
      default -> value.getClass().getSimpleName() + ":" + value;
    };
  }

  /** Returns a unique alphanumeric digest of the key. */
  String name() {
    return digest(relations);
  }

  /** Returns a digest that is the same for this request on every version of its relations. */
  String series() {
    return digest(policies);
  }

  private String digest(String sources) {
    MessageDigest digest = Sha256.newDigest();
    add(digest, normalForm);
    add(digest, parameters);
    add(digest, Integer.toString(filters.size()));
    for (TableFilter filter : filters) {
      add(digest, filter.table());
      add(digest, filter.column());
      add(digest, filter.operator().name());
      add(digest, filter.values().stream().map(ResultKey::text).toList());
      add(digest, FilterReach.encode(filter.reach()));
    }
    add(digest, sources);
    add(digest, scope);
    add(digest, Long.toString(rowsMax));
    return HexFormat.of().formatHex(digest.digest());
  }

  private static void add(MessageDigest digest, List<String> texts) {
    add(digest, Integer.toString(texts.size()));
    texts.forEach(text -> add(digest, text));
  }

  /**
   * Hashes a string with a length prefix, so that the boundaries between strings are unambiguous.
   */
  private static void add(MessageDigest digest, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
    digest.update(bytes);
  }
}
