package dev.weir.engine.write.apply;

import dev.weir.engine.write.file.PendingRows;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The staged files of a change set, ready to be published and committed.
 *
 * @param truncates whether all stored rows are removed
 * @param files the new data files
 * @param state the table's tombstones and rejected rows after the commit
 * @param stateFiles the local path of each new file of {@code state}
 */
record PreparedChanges(
    boolean truncates,
    List<WrittenFile> files,
    PendingRows pending,
    StreamStateFiles state,
    Map<StreamStateFiles.Entry, Path> stateFiles,
    AppliedChanges result) {}
