package dev.weir.web.api.home;

/** The health of a listed object, such as a dashboard or notebook. */
public enum ContentState {
  /** The object has no known errors. */
  READY,
  /** The object is stored but currently fails; the accompanying message gives the cause. */
  FAILING
}
