package dev.weir.crds.table;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One file to load into a table.
 *
 * @param source the source as written in the spec; {@link TableStatus#loaded()} lists it after the
 *     load
 * @param location the parsed source
 * @param format the file format
 * @param rowNumberColumn the column to fill with the row number; may be null
 * @param columns the target columns in file order; empty to match by name
 * @param options COPY options
 * @param sha256 the expected checksum; null to skip the check
 */
public record TableLoad(
    String source,
    LoadLocation location,
    LoadFormat format,
    @Nullable String rowNumberColumn,
    List<String> columns,
    Map<String, String> options,
    @Nullable String sha256) {}
