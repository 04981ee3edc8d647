/** The client of the REST API, used by the CLI, the operator and standalone mode. */
@NullMarked
package dev.weir.client;

import org.jspecify.annotations.NullMarked;
