package dev.weir.contracts.config;

/**
 * Limits on the WebSocket connections that deliver live updates.
 *
 * @param socketsMax maximum number of open sockets across all users; further connections are
 *     rejected
 * @param socketsOfUserMax maximum number of open sockets per user
 * @param messagesWaitingMax maximum number of pending messages per socket; a socket with more is
 *     closed
 * @param pingEveryMillis idle time after which a client is pinged; a socket that stays idle for
 *     three times as long is closed
 */
public record LiveConfig(
    int socketsMax, int socketsOfUserMax, int messagesWaitingMax, long pingEveryMillis) {}
