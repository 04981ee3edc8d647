package dev.weir.queue;

import org.jspecify.annotations.Nullable;

/**
 * A job that somebody wants done.
 *
 * @param tenant whose it is
 * @param principal the id of the user whose rights it has, and with whose other jobs it shares the
 *     workers
 * @param kind tells which worker can do it, {@code notebook}
 * @param subject what it is about, for people, {@code Notebook default/by-hour}; kept up to {@link
 *     #SUBJECT_MAX} characters
 * @param key of two jobs of a tenant with one key there is only the first; null: none other is the
 *     same
 * @param priority higher ones start first
 * @param delayMillis it starts no earlier
 * @param attemptsMax how often it may be begun when workers are lost or it fails; 1 for what must
 *     not be done twice
 * @param arguments JSON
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

  /** What is kept of a subject. */
  public static final int SUBJECT_MAX = 600;

  /** Cuts what is too long of the subject. */
  public NewJob {
    subject =
        subject.length() <= SUBJECT_MAX ? subject : subject.substring(0, SUBJECT_MAX - 1) + "…";
  }

  /** Somebody waits for it. */
  public static final int ASKED = 10;

  /** Nobody waits for it. */
  public static final int BY_ITSELF = 0;

  /** What can wait for everything else. */
  public static final int UPKEEP = -10;

  /** How often a job is begun when nothing else is said. */
  public static final int ATTEMPTS_DEFAULT = 3;

  /** A job that somebody waits for, to be done now. */
  public static NewJob of(
      String tenant, String principal, String kind, String subject, String arguments) {
    return new NewJob(
        tenant, principal, kind, subject, null, ASKED, 0, ATTEMPTS_DEFAULT, arguments);
  }

  /** The same under a key. */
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

  /** The same with another priority. */
  public NewJob withPriority(int replacement) {
    return new NewJob(
        tenant, principal, kind, subject, key, replacement, delayMillis, attemptsMax, arguments);
  }

  /** The same, to start no earlier than in so many milliseconds. */
  public NewJob withDelayMillis(long replacement) {
    return new NewJob(
        tenant, principal, kind, subject, key, priority, replacement, attemptsMax, arguments);
  }

  /** The same with another number of attempts. */
  public NewJob withAttemptsMax(int replacement) {
    return new NewJob(
        tenant, principal, kind, subject, key, priority, delayMillis, replacement, arguments);
  }
}
