package dev.weir.contracts.filter;

import java.util.List;

/**
 * The ways in which a query reads a table or view, as far as they matter to a filter on it.
 *
 * @param table {@code namespace.table}
 * @param roles the values that {@link FilterReach#roles} can have
 * @param findings what a filter without a choice by the author would report
 */
public record TableRoles(String table, List<String> roles, List<FilterFinding> findings) {}
