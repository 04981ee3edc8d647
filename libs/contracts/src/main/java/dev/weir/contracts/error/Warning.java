package dev.weir.contracts.error;

/**
 * A remark on a statement that does not make it fail.
 *
 * @param code the kind of remark, on which programs may depend
 * @param message complete sentences for the user, whose wording may change
 */
public record Warning(WarningCode code, String message) {}
