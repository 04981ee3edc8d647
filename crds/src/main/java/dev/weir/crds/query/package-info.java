/** The structured query of a chart, which the server compiles to SQL. */
@NullMarked
package dev.weir.crds.query;

import org.jspecify.annotations.NullMarked;
