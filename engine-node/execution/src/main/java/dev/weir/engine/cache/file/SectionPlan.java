package dev.weir.engine.cache.file;

import java.util.List;
import org.apache.iceberg.ContentFile;

/**
 * The bytes to fetch for consecutive row groups of a data file.
 *
 * @param content a file name that is the same for two sections only if their bytes are the same
 * @param layout the layout of the section's local file
 * @param parts the columns and the footer, taken from {@code layout}
 * @param rows the number of rows, including deleted rows
 */
record SectionPlan(
    ContentFile<?> file,
    RemoteFile remote,
    String content,
    FileLayout layout,
    List<FilePart> parts,
    long rows) {
  long bytes() {
    return parts.stream().mapToLong(FilePart::bytes).sum();
  }
}
