/** The web component: the REST API and the content shown in the web UI. */
@NullMarked
package dev.weir.web;

import org.jspecify.annotations.NullMarked;
