package dev.weir.web.api.library;

import org.jspecify.annotations.Nullable;

/**
 * A request to certify an object.
 *
 * @param note why the object can be trusted; at most 500 characters
 */
public record CertificationRequest(@Nullable String note) {}
