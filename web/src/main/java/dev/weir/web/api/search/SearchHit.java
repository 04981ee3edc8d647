package dev.weir.web.api.search;

import java.util.List;

/**
 * A search result in the command palette.
 *
 * @param slug a dashboard, notebook or model slug, a saved query's ID, {@code namespace.table},
 *     {@code namespace.table.column}, or a user name
 * @param part name of the matching chart or cell; empty for other kinds
 * @param detail the folder, the namespace, or the table and type; may be empty
 * @param titleParts the title with matches marked
 * @param excerpt the text around the match; empty if the match is not in the body text
 */
public record SearchHit(
    HitKind kind,
    String slug,
    String part,
    String title,
    String detail,
    List<TextPart> titleParts,
    List<TextPart> excerpt) {}
