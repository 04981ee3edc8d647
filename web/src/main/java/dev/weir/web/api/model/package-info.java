/** Request and response types for models. */
@NullMarked
package dev.weir.web.api.model;

import org.jspecify.annotations.NullMarked;
