package dev.weir.e2e.standalone.simulation;

/**
 * One element of a history. Its arguments are derived from the seeds and the model when it runs, so
 * every subsequence of a history is a valid history.
 *
 * @param focus selects the objects; consecutive steps often share it, so that features meet
 */
record Step(Operation operation, long seed, long focus) {}
