/** Request parsing and response building that the endpoints share. */
@NullMarked
package dev.weir.web.server.http;

import org.jspecify.annotations.NullMarked;
