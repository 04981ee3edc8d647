package dev.weir.engine.write.apply;

import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.file.DataFileWriter;
import dev.weir.engine.write.file.PartitionSplitter;
import dev.weir.engine.write.file.PendingRows;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.segment.SegmentReader;
import dev.weir.engine.write.segment.SegmentRef;
import dev.weir.engine.write.segment.SegmentStore;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;

/** Computes the effect of segments on one state of a table, and stages its files. Thread-safe. */
record ChangePreparer(
    SegmentStore store, SessionOpener sessions, BufferAllocator allocator, ReadBudget budget) {
  /**
   * Maximum number of partitions that one set may write to. It is higher than that of a statement,
   * because a sender cannot split a backlog.
   */
  private static final int PARTITIONS_MAX = 50_000;

  /**
   * @param segments at least one segment
   * @param rejectsViolations whether to apply {@link LateConstraints}
   */
  PreparedChanges prepare(ApplyScope scope, List<SegmentRef> segments, boolean rejectsViolations)
      throws SQLException, IOException, InterruptedException {
    List<SegmentReader> readers = SegmentReader.open(store, segments, allocator);
    ChangeTable changes;
    try {
      changes = ChangeTable.load(scope, sessions, readers, allocator);
    } finally {
      for (SegmentReader reader : readers) {
        reader.close();
      }
    }
    if (rejectsViolations) {
      new LateConstraints(scope, changes).rejectViolations();
    }
    return prepare(scope, changes, senders(segments, readers));
  }

  /** Returns the sender of each segment. The readers are in the order of their first segments. */
  private static List<String> senders(List<SegmentRef> segments, List<SegmentReader> readers) {
    Iterator<SegmentReader> unseen = readers.iterator();
    Map<String, SegmentReader> byGroup = new HashMap<>();
    List<String> senders = new ArrayList<>();
    for (SegmentRef segment : segments) {
      String group =
          segment.schemaId() + (segment.rowFilter() == null ? "" : " " + segment.rowFilter());
      senders.add(byGroup.computeIfAbsent(group, _ -> unseen.next()).source(senders.size()));
    }
    return senders;
  }

  private PreparedChanges prepare(ApplyScope scope, ChangeTable changes, List<String> senders)
      throws SQLException, IOException, InterruptedException {
    WriteScope write = scope.write();
    StreamStateFiles state = StreamStateFiles.of(write.table().properties());
    ChangeSummary summary = ChangeSummary.of(scope, changes);
    Expression range = changes.truncates() ? Expressions.alwaysFalse() : summary.keys();
    TableVersion version = write.version(write.table().currentSnapshot(), range);
    budget.require(
        version.all(), summary.rejected() > 0 ? state.entries().toList() : state.tombstones());
    Tombstones tombstones = new Tombstones(scope, state);
    if (changes.truncates()) {
      tombstones.clear();
    }
    tombstones.removeShadowed(summary, sessions);

    NetChanges net = resolve(scope, changes, summary, version);
    List<WrittenFile> files =
        net.rows() == null
            ? List.of()
            : DataFileWriter.write(
                write.run(),
                scope.connection(),
                net.rows(),
                scope.layout(),
                write.work().newPath("files"));
    String newKeys = TableWriter.retainKeys(files, scope.layout(), write.work());
    if (net.tombstones() != null) {
      tombstones.add(net.tombstones());
    }
    RejectedRows rejected = new RejectedRows(write.table().properties(), scope.nowMillis());
    RejectedRows.Report report =
        summary.rejected() > 0 || net.rejectedMore()
            ? rejected.add(scope, senders)
            : RejectedRows.Report.none(senders.size());

    Map<StreamStateFiles.Entry, Path> stateFiles = new HashMap<>(tombstones.files().staged());
    stateFiles.putAll(rejected.files().staged());
    return new PreparedChanges(
        changes.truncates(),
        PartitionSplitter.split(
            write.run(),
            scope.connection(),
            files,
            scope.layout(),
            write.work().newPath("partitions"),
            PARTITIONS_MAX),
        new PendingRows(
            scope.layout(), range, version, net.removed(), newKeys, PendingRows.OnNewKey.CONFLICT),
        new StreamStateFiles(
            tombstones.columns(),
            tombstones.files().entries(),
            rejected.files().entries(),
            state.sweptEpochMillis()),
        stateFiles,
        new AppliedChanges(
            TableWriter.rowsOf(files),
            net.removed().rows(),
            report.bySegment(),
            report.rejections()));
  }

  private static NetChanges resolve(
      ApplyScope scope, ChangeTable changes, ChangeSummary summary, TableVersion version)
      throws SQLException, IOException, InterruptedException {
    if (summary.pending() == 0) {
      return NetChanges.NONE;
    }
    return changes.dependsOnPreviousRows() && !scope.layout().keyColumns().isEmpty()
        ? new ChangeReplay(scope, changes, version.all()).resolve()
        : new NewestChanges(scope, changes, summary, version.all()).resolve();
  }
}
