/** Maps exceptions to error responses. */
@NullMarked
package dev.weir.web.server.error;

import org.jspecify.annotations.NullMarked;
