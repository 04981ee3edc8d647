package dev.weir.queue;

/**
 * The current load on the job queue.
 *
 * @param waiting number of jobs that are due and unclaimed
 * @param running number of claimed jobs
 * @param oldestMillis how long the oldest waiting job has been due; 0 if none is waiting
 */
public record QueueDepth(int waiting, int running, long oldestMillis) {}
