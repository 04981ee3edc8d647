/** The HTTP client for external services. A module that uses it must depend on OkHttp. */
@NullMarked
package dev.weir.contracts.http;

import org.jspecify.annotations.NullMarked;
