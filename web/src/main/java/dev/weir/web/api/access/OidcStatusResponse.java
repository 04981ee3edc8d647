package dev.weir.web.api.access;

import dev.weir.contracts.error.ErrorBody;
import org.jspecify.annotations.Nullable;

/**
 * The state of single sign-on, for the sign-in page.
 *
 * @param enabled whether an identity provider is configured
 * @param failure the reason why this browser's last sign-in failed; returned only once
 */
public record OidcStatusResponse(boolean enabled, ErrorBody.@Nullable Detail failure) {}
