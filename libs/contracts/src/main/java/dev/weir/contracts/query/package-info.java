/** The query gateway interface and its types, used by the web service, workers and API servers. */
@NullMarked
package dev.weir.contracts.query;

import org.jspecify.annotations.NullMarked;
