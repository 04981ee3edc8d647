package dev.weir.engine.execution.explain;

import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.FileFooter;
import dev.weir.engine.execution.scan.FileFooter.RowGroup;
import dev.weir.engine.execution.scan.FooterCache;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.planner.StreamedScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.expressions.Binder;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.InclusiveMetricsEvaluator;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Estimates how many bytes of column data a query read, counting the used columns of the scanned
 * row groups.
 *
 * <p>Two counts are available, and both overestimate, so the smaller is reported. DuckDB's own
 * count includes footers and the gaps between coalesced reads. The count derived from Parquet
 * footers includes chunks that DuckDB skipped at run time. Thread-safe.
 */
public final class BytesReadEstimator {
  /**
   * Maximum number of row groups to test against the query's filter. Beyond this, the better
   * estimate is not worth the cost.
   */
  private static final int EVALUATED_ROW_GROUPS_MAX = 2_000;

  private final FooterCache footers;
  private final DataFileLocator locator;

  public BytesReadEstimator(FooterCache footers, DataFileLocator locator) {
    this.footers = footers;
    this.locator = locator;
  }

  public void clearCache() {
    footers.clear();
  }

  /** Returns the tables of a statement, ordered by name. */
  List<TableRead> tables(StatementPlan plan) {
    return TableRead.all(plan, locator);
  }

  /** Returns the bytes read by all scans of an execution. */
  public long of(RunProfile profile, StatementPlan plan) {
    return ofCached(profile, plan)
        + plan.streamed().values().stream().mapToLong(StreamedScan::bytesRead).sum();
  }

  private long ofCached(RunProfile profile, StatementPlan plan) {
    if (profile.bytesRead() == 0) {
      return 0;
    }
    List<PlanNode> open = new ArrayList<>(List.of(PlanNode.of(profile.plan())));
    ScanMatcher scans = new ScanMatcher(tables(plan));
    long bytes = 0;
    while (!open.isEmpty()) {
      PlanNode node = open.removeLast();
      open.addAll(node.children());
      if (ScanMatcher.isRollup(node)) {
        return profile.bytesRead();
      }
      if (ScanMatcher.isTable(node) && !ScanMatcher.isStreamed(node)) {
        TableRead read = scans.claim(node);
        long scanned = read == null ? -1 : of(node, read);
        if (scanned < 0) {
          return profile.bytesRead();
        }
        bytes += scanned;
      }
    }
    return Math.min(bytes, profile.bytesRead());
  }

  /**
   * Returns the bytes read by one executed scan: 0 for a hot tier table, -1 if the footers are
   * unavailable.
   */
  long of(PlanNode scan, TableRead read) {
    if (read.hot() != null) {
      return 0;
    }
    if (read.streamed() != null) {
      return read.streamed().bytesRead();
    }
    List<NestedField> columns = ScanMatcher.columns(scan, read);
    if (columns.isEmpty() || scan.rowGroups() == 0) {
      return 0;
    }
    List<FileFooter> files = footers.find(read.planned().files());
    if (files == null || scan.rowGroups() < 0) {
      return -1;
    }
    List<RowGroup> all = files.stream().flatMap(file -> file.rowGroups().stream()).toList();
    long scanned = scan.rowGroups();
    if (scanned >= all.size()) {
      return sum(all, columns, read);
    }
    List<RowGroup> candidates = matching(all, read);
    if (candidates.size() < scanned) {
      candidates = all;
    }
    // DuckDB reports how many row groups it scanned, but not which it skipped at run time (for
    // LIMIT, top-N or joins). Scale the bytes by the fraction scanned.
    double share = (double) scanned / candidates.size();
    return Math.round(sum(candidates, columns, read) * share);
  }

  private static List<RowGroup> matching(List<RowGroup> groups, TableRead read) {
    Expression predicate = read.planned().predicate();
    if (groups.size() > EVALUATED_ROW_GROUPS_MAX || predicate.op() == Expression.Operation.TRUE) {
      return groups;
    }
    Set<Integer> fields =
        Binder.boundReferences(read.table().schema().asStruct(), List.of(predicate), false);
    InclusiveMetricsEvaluator evaluator =
        new InclusiveMetricsEvaluator(read.table().schema(), predicate, true);
    return groups.stream()
        .filter(group -> evaluator.eval(group.asFile(read.table().schema(), fields)))
        .toList();
  }

  private static long sum(List<RowGroup> groups, List<NestedField> columns, TableRead read) {
    long bytes = 0;
    for (RowGroup group : groups) {
      for (int id : read.storedIds(group.bytes().keySet(), columns)) {
        bytes += group.bytes().get(id);
      }
    }
    return bytes;
  }
}
