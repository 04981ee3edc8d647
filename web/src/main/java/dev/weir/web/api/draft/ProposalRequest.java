package dev.weir.web.api.draft;

/** A request to push a draft with this commit message. */
public record ProposalRequest(String message) {}
