package dev.weir.web.api.home;

import java.util.List;

/**
 * The destinations into which the caller may load a file. Both lists are empty for a read-only
 * user.
 *
 * @param namespaces the namespaces in which the caller may create a table
 * @param tables the tables into which the caller may insert rows, as {@code namespace.table}
 */
public record UploadTargets(List<String> namespaces, List<String> tables) {}
