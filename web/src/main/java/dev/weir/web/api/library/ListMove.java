package dev.weir.web.api.library;

/**
 * The position of an item in a list.
 *
 * @param position the index, from 0, among the items that are visible to the caller
 */
public record ListMove(int position) {}
