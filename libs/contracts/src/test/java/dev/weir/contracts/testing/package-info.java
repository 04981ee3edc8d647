/** Helpers for the tests of every module. */
package dev.weir.contracts.testing;
