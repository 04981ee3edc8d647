package dev.weir.web.api.content;

import java.util.List;

/**
 * The contents of the trash.
 *
 * @param items newest first
 * @param retentionDays days after which an item is deleted permanently
 */
public record TrashResponse(List<TrashItem> items, int retentionDays) {}
