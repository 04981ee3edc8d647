package dev.weir.web.api.sharing;

import java.util.List;

/**
 * The guest tokens of all dashboards.
 *
 * @param truncated whether there are more tokens than one response lists
 */
public record GuestList(List<GuestEntry> tokens, boolean truncated) {}
