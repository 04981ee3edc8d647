package dev.weir.database.report;

/** Whether a subscriber receives the report, or the reason why not. */
public enum SubscriberState {
  /** The user receives the report. */
  SUBSCRIBED,
  /** The user has opted out. */
  UNSUBSCRIBED,
  /** The user was dropped, even if the name was reused. */
  REMOVED,
  /** The user is disabled, or their roles from the identity provider have expired. */
  INACTIVE,
  /** The dashboard or notebook is not shared with the user. */
  NO_ACCESS,
  /** The user has no email address. */
  NO_ADDRESS
}
