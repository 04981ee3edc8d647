package dev.weir.web.api.sharing;

import java.util.List;

/**
 * A grant, with the state of its user or role.
 *
 * @param exists false if the grant has no effect because its user or role does not exist, even if
 *     another one has the same name
 * @param missingTables the tables of the object that the user or role may not read; empty unless
 *     the caller owns the object
 */
public record SharingRecipient(
    SharingGrant grant, String displayName, boolean exists, List<String> missingTables) {}
