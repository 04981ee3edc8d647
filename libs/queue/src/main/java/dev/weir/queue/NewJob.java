package dev.weir.queue;

import org.jspecify.annotations.Nullable;

/**
 * A request to enqueue a job.
 *
 * @param tenant the owning tenant
 * @param principal ID of the user whose privileges the job runs with, and whose share of the
 *     workers it uses
 * @param kind selects the handler that runs it, such as {@code notebook}
 * @param subject a description for display, such as {@code Notebook default/by-hour}; truncated to
 *     {@link #SUBJECT_MAX} characters
 * @param key deduplication key: only the first of a tenant's jobs with this key is created; null
 *     for no deduplication
 * @param priority jobs with higher values start first
 * @param delayMillis minimum delay before the job starts
 * @param attemptsMax maximum number of attempts after failures or lost workers; 1 for work that
 *     must not run twice
 * @param arguments the payload as JSON
 */
public record NewJob(
    String tenant,
    String principal,
    String kind,
    String subject,
    @Nullable String key,
    int priority,
    long delayMillis,
    int attemptsMax,
    String arguments) {

  /** Maximum length of a subject. */
  public static final int SUBJECT_MAX = 600;

  /** Truncates a subject that is too long. */
  public NewJob {
    subject =
        subject.length() <= SUBJECT_MAX ? subject : subject.substring(0, SUBJECT_MAX - 1) + "…";
  }

  /** Priority of jobs that a user is waiting for. */
  public static final int PRIORITY_INTERACTIVE = 10;

  /** Priority of jobs that start automatically, such as scheduled runs. */
  public static final int PRIORITY_SCHEDULED = 0;

  /** Priority of maintenance jobs, which run after all others. */
  public static final int MAINTENANCE = -10;

  public static final int ATTEMPTS_DEFAULT = 3;

  /** Creates an interactive job that is due immediately. */
  public static NewJob of(
      String tenant, String principal, String kind, String subject, String arguments) {
    return new NewJob(
        tenant,
        principal,
        kind,
        subject,
        null,
        PRIORITY_INTERACTIVE,
        0,
        ATTEMPTS_DEFAULT,
        arguments);
  }

  /** Returns a copy with a deduplication key. */
  public NewJob withKey(String replacement) {
    return new NewJob(
        tenant,
        principal,
        kind,
        subject,
        replacement,
        priority,
        delayMillis,
        attemptsMax,
        arguments);
  }

  public NewJob withPriority(int replacement) {
    return new NewJob(
        tenant, principal, kind, subject, key, replacement, delayMillis, attemptsMax, arguments);
  }

  public NewJob withDelayMillis(long replacement) {
    return new NewJob(
        tenant, principal, kind, subject, key, priority, replacement, attemptsMax, arguments);
  }

  public NewJob withAttemptsMax(int replacement) {
    return new NewJob(
        tenant, principal, kind, subject, key, priority, delayMillis, replacement, arguments);
  }
}
