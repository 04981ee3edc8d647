/** The ownership of managed objects, as reconcilers read and change it. */
@NullMarked
package dev.weir.web.owner;

import org.jspecify.annotations.NullMarked;
