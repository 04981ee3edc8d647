/** Acceptance tests of the launcher, the CLI and the APIs of a real Weir process. */
package dev.weir.e2e.standalone;
