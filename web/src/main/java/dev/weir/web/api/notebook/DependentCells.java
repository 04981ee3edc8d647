package dev.weir.web.api.notebook;

import java.util.List;

/**
 * The cells that use certain parameters, directly or through other cells, in notebook order.
 *
 * @param queries the cells that only read data
 * @param others the cells that modify data or are invalid
 */
public record DependentCells(List<String> queries, List<String> others) {}
