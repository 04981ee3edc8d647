package dev.weir.contracts.query;

/**
 * A column of a query result.
 *
 * @param name the name from the statement; not necessarily unique
 * @param type SQL type in upper case, as {@code DESCRIBE} prints it: {@code BIGINT}, {@code
 *     DECIMAL(12,2)}, {@code VARCHAR[]}
 * @param nullable false only if the column is known to contain no NULLs
 */
public record ResultColumn(String name, String type, boolean nullable) {}
