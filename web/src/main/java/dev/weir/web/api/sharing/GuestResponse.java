package dev.weir.web.api.sharing;

/**
 * A newly created guest link for embedding a dashboard in other sites.
 *
 * @param url the iframe URL, which contains the guest token
 * @param expiresEpochMillis when the token expires
 */
public record GuestResponse(String url, long expiresEpochMillis) {}
