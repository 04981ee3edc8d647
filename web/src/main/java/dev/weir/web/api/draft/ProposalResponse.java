package dev.weir.web.api.draft;

/** The branch that was pushed, and the ID of its commit. */
public record ProposalResponse(String branch, String commit) {}
