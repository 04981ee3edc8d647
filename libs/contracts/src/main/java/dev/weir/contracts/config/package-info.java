/**
 * Configuration types and names shared by the components that write settings and those that read
 * them.
 */
@NullMarked
package dev.weir.contracts.config;

import org.jspecify.annotations.NullMarked;
