package dev.weir.database.content;

import dev.weir.database.identity.ObjectId;

/**
 * An administrator's statement that an object can be trusted.
 *
 * @param note empty if there is none
 * @param declared whether an annotation of the resource sets the mark
 */
public record Certification(
    ObjectId object, String certifiedById, long epochMillis, String note, boolean declared) {
  public static final int NOTE_LENGTH_MAX = 500;
}
