package dev.weir.web.api.draft;

/** A draft, which the endpoints of its kind read, change and delete under this slug. */
public record DraftResponse(String slug) {}
