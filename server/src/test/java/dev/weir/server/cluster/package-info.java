/** Tests of Weir's components running as separate nodes over one bucket. */
package dev.weir.server.cluster;
