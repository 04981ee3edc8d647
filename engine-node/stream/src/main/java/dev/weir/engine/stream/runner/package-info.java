/** Stores the definitions of Streams, runs their sources and records their state. */
@NullMarked
package dev.weir.engine.stream.runner;

import org.jspecify.annotations.NullMarked;
