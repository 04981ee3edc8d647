package dev.weir.engine.cache.file;

import java.util.List;

/**
 * A data file, where its columns are in one copy of it, and which parts of that are wanted.
 *
 * @param parts of the map
 */
record MappedFile(RemoteFile file, FileMap map, List<FilePart> parts) {}
