package dev.weir.web.api.content;

/**
 * An entry in an object's version history.
 *
 * @param version starts at 1 and increases by one with each change
 * @param savedBy the user who saved this version
 */
public record VersionResponse(long version, String savedBy, long savedEpochMillis) {}
