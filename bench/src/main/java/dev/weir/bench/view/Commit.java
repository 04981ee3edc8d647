package dev.weir.bench.view;

/** A change to a table that precedes a view and is not timed. */
record Commit(String sql, String clickHouseSql) {}
