package dev.weir.contracts.query;

import java.util.List;

/**
 * The recent table usage entries of one gateway.
 *
 * @param id ID of the gateway process
 * @param uses entries in sequence order; there are gaps if entries were evicted before they were
 *     collected
 */
public record TableUseLog(String id, List<TableUse> uses) {}
