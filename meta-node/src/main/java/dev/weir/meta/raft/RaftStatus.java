package dev.weir.meta.raft;

import java.util.List;

/**
 * The Raft status of one meta node.
 *
 * @param nodeId this node's ID
 * @param leaderId the leader's ID; empty while there is no leader
 * @param peerIds the IDs of all members; during a change, those of both configurations
 * @param appliedIndex index of the last applied log entry
 * @param term the current Raft term
 */
public record RaftStatus(
    String nodeId, String leaderId, List<String> peerIds, long appliedIndex, long term) {}
