package dev.weir.engine.cache.file;

import java.util.List;

/**
 * A data file together with the byte ranges that a query needs from it.
 *
 * @param map the layout of the file's cached copy
 * @param parts the columns and the footer to read, taken from {@code map}
 */
record MappedFile(RemoteFile file, FileLayout map, List<FilePart> parts) {}
