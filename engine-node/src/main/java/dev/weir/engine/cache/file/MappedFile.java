package dev.weir.engine.cache.file;

import java.util.List;

/**
 * A data file, the layout of one of its copies, and the parts to read from that copy.
 *
 * @param parts the needed parts of {@code map}
 */
record MappedFile(RemoteFile file, FileLayout map, List<FilePart> parts) {}
