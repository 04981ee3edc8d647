package dev.weir.web.rows;

/**
 * A serialized {@link dev.weir.web.api.dashboard.RowsResponse}.
 *
 * @param json the response body in UTF-8
 * @param cacheHit whether the rows came from the result cache
 */
public record EncodedRows(byte[] json, boolean cacheHit) {}
