/**
 * The web component's HTTP layer: REST endpoints, authentication, error mapping and static files.
 * The only package of this module that depends on Quarkus.
 */
@NullMarked
package dev.weir.web.server;

import org.jspecify.annotations.NullMarked;
