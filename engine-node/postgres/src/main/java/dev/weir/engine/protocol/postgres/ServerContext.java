package dev.weir.engine.protocol.postgres;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.config.PostgresConfig;
import dev.weir.engine.protocol.postgres.session.SessionServices;
import dev.weir.engine.protocol.postgres.wire.MemoryBudget;
import io.netty.handler.ssl.SslContext;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The objects that all connections of a server share.
 *
 * @param tls null if the server has no certificate
 * @param workers one thread for each connection that has messages to handle
 * @param draining whether the server is about to stop
 */
record ServerContext(
    PostgresConfig config,
    @Nullable SslContext tls,
    Authenticator authenticator,
    SessionServices sessions,
    ConnectionRegistry connections,
    CancelForwarder cancels,
    MemoryBudget memory,
    PostgresMetrics metrics,
    Executor workers,
    BooleanSupplier draining) {}
