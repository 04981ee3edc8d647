package dev.weir.database.content;

/**
 * An entry in the version history of an object.
 *
 * @param version starts at 1 and increases with each change
 * @param savedBy the principal who saved this version
 */
public record ContentVersion(long version, String savedBy, long savedEpochMillis) {}
