/** Creation, listing and revocation of API tokens. */
@NullMarked
package dev.weir.web.token;

import org.jspecify.annotations.NullMarked;
