/** The port through which the web component sends email. */
@NullMarked
package dev.weir.web.mail;

import org.jspecify.annotations.NullMarked;
