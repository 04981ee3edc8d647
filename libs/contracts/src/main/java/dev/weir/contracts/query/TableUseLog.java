package dev.weir.contracts.query;

import java.util.List;

/**
 * Uses of tables that one gateway remembers.
 *
 * @param id of the gateway's process
 * @param uses in the order of their numbers; some are missing when they were asked for too late
 */
public record TableUseLog(String id, List<TableUse> uses) {}
