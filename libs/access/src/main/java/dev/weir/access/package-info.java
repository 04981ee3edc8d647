/**
 * Guards the output of queries: decides who may read stored rows, errors and images, and what a
 * guest may see.
 */
@NullMarked
package dev.weir.access;

import org.jspecify.annotations.NullMarked;
