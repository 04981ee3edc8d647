package dev.weir.queue;

/**
 * What is asked of the workers now.
 *
 * @param waiting jobs whose time has come and that no worker has
 * @param running jobs that workers have
 * @param oldestMillis for how long the oldest of those that wait could have run; 0: none waits
 */
public record QueueDepth(int waiting, int running, long oldestMillis) {}
