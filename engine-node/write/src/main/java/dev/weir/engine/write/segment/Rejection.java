package dev.weir.engine.write.segment;

import dev.weir.contracts.error.ErrorCode;

/**
 * The reason why a row was rejected.
 *
 * @param row the row's number in its segment, from 1
 */
public record Rejection(int row, ErrorCode code, String reason) {}
