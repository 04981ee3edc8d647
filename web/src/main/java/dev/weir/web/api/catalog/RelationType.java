package dev.weir.web.api.catalog;

/** Whether a catalog entry is a table or a view. */
public enum RelationType {
  TABLE,
  VIEW
}
