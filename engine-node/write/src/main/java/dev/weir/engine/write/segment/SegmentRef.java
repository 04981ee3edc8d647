package dev.weir.engine.write.segment;

import org.jspecify.annotations.Nullable;

/**
 * The address of a stored segment: a byte range of an object, which may hold other segments too.
 *
 * @param location the object's URI
 * @param offset the position of the segment's first byte in the object
 * @param rows the number of rows, including rejected rows
 * @param schemaId the ID of the table's schema when the rows were accepted
 * @param rowFilter the sender's row filter, as a SQL predicate over the column names of that
 *     schema; null if the sender may change all rows
 */
public record SegmentRef(
    String location, long offset, long bytes, int rows, int schemaId, @Nullable String rowFilter) {}
