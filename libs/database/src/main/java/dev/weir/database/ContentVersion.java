package dev.weir.database;

/**
 * That somebody saved an object.
 *
 * @param version 1 for the first, one more with each change
 * @param savedBy the principal
 */
public record ContentVersion(long version, String savedBy, long savedEpochMillis) {}
