package dev.weir.engine.analyzer.resolve;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.OutputAccess.Snapshots;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.TimeCalls;
import dev.weir.sql.TokenSpan;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;
import org.jspecify.annotations.Nullable;

/** Records the snapshots with which a policy can be evaluated again. Thread-safe. */
final class PolicySnapshots {
  private static final int CACHED_MAX = 2_000;

  private final LoadingCache<String, ParsedStatement> parsed;

  PolicySnapshots(StatementParser parser) {
    parsed = Caffeine.newBuilder().maximumSize(CACHED_MAX).build(parser::parse);
  }

  /**
   * Returns null if the policy of the relation with this key is invalid, or reads neither a table
   * nor the time.
   */
  @Nullable Snapshots of(
      Policy policy, RelationKey key, Map<RelationKey, ResolvedRelation> relations) {
    if ((policy.getSourcesCount() == 0 && !usesTime(policy))
        || !PolicySources.expressions(policy).allMatch(each -> readsOnlySources(policy, each))) {
      return null;
    }
    Map<String, Long> sources = new HashMap<>();
    for (Relation source : policy.getSourcesList()) {
      Long snapshot =
          find(policy, relations.get(RelationKey.policySource(RelationName.of(source.getName()))));
      if (snapshot != null) {
        sources.put(source.getUuid(), snapshot);
      }
    }
    // A table has a separate key only if the authors of a view change its rows.
    ResolvedRelation filtered =
        relations.getOrDefault(key, relations.get(new RelationKey(key.name(), key.pin())));
    return new Snapshots(find(policy, filtered), Map.copyOf(sources), null);
  }

  private static boolean usesTime(Policy policy) {
    return PolicySources.expressions(policy).map(TokenSpan::of).anyMatch(TimeCalls::occurIn);
  }

  /**
   * A failed query records its permissions too, and the comparison runs as the administrator. It
   * must not call a macro, which a user may have written.
   */
  private boolean readsOnlySources(Policy policy, String expression) {
    try {
      ParsedStatement query = parsed.get("SELECT (" + expression + "\n)");
      return query.root().loneExpression() != null
          && query.references().stream()
              .allMatch(table -> PolicySources.find(policy, table) != null);
    } catch (WeirException invalid) {
      return false;
    }
  }

  private static @Nullable Long find(Policy policy, @Nullable ResolvedRelation relation) {
    if (!(relation instanceof ResolvedTable table) || table.foreign() != null) {
      return null;
    }
    // The comparison would take such a column for the time.
    if (table.columns().stream().anyMatch(TimeCalls::isKeyword) && usesTime(policy)) {
      return null;
    }
    if (table.snapshot() == null) {
      return Snapshots.EMPTY;
    }
    // An AT clause uses the snapshot's schema, in which a name can mean another column.
    Schema written = table.metadata().schemasById().get(table.snapshot().schemaId());
    return written != null && hasSameColumns(policy, written, table.metadata().schema())
        ? table.snapshot().snapshotId()
        : null;
  }

  private static boolean hasSameColumns(Policy policy, Schema one, Schema other) {
    return one.schemaId() == other.schemaId()
        || Stream.concat(one.columns().stream(), other.columns().stream())
            .filter(column -> !one.columns().contains(column) || !other.columns().contains(column))
            .noneMatch(
                column ->
                    PolicySources.expressions(policy)
                        .anyMatch(
                            expression -> ColumnReferences.mentions(expression, column.name())));
  }
}
