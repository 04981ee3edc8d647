package dev.weir.e2e.standalone.simulation;

/**
 * A column of the model.
 *
 * @param id the identity, which a rename preserves
 * @param secret whether its values are marked as masked
 */
record Column(long id, String name, String type, boolean secret) {
  Column named(String newName) {
    return new Column(id, newName, type, secret);
  }

  /** Returns whether operations may rename and drop the column. Statements rely on the others. */
  boolean isMovable() {
    return secret || name.startsWith("extra");
  }
}
