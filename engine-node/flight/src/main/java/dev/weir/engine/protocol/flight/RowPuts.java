package dev.weir.engine.protocol.flight;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.engine.stream.ingest.RowIngestion;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.arrow.flight.FlightProducer.CallContext;
import org.apache.arrow.flight.FlightProducer.StreamListener;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.PutResult;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * The streaming API over Flight: a DoPut whose descriptor is the path {@code rows}, {@code
 * namespace.table}. A record batch's application metadata holds its parameters as a JSON object,
 * and each batch is acknowledged with its receipt as JSON. A failed batch ends the call.
 * Thread-safe.
 */
final class RowPuts {
  private static final String PATH = "rows";
  private static final int METADATA_BYTES_MAX = 4_096;
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final RowIngestion rows;

  /** The threads of the calls that wait for a batch. */
  private final Set<Thread> idle = new HashSet<>();

  private boolean draining;

  RowPuts(RowIngestion rows) {
    this.rows = rows;
  }

  /** Serves a DoPut whose descriptor is a path, until the client or this server ends it. */
  void serve(
      CallContext context,
      FlightStream stream,
      StreamListener<PutResult> response,
      BufferAllocator allocator) {
    List<String> path = stream.getDescriptor().getPath();
    if (path.size() != 2 || !path.getFirst().equals(PATH)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the descriptor path " + path + " is not supported",
          "To stream rows, use the path ['rows', 'NAMESPACE.TABLE'].");
    }
    while (awaitBatch(stream)) {
      RowBatch batch =
          new RowBatch(
              // The call may outlast its token.
              CallerMiddleware.authenticateAgain(context),
              path.getLast(),
              RowBatch.ARROW,
              parameters(stream.getLatestMetadata()));
      byte[] receipt =
          InternalJson.writeBytes(
              JSON, rows.send(batch, stream.getRoot(), stream.getDictionaryProvider()));
      try (ArrowBuf metadata = allocator.buffer(receipt.length)) {
        metadata.writeBytes(receipt);
        response.onNext(PutResult.metadata(metadata));
      }
    }
    response.onCompleted();
  }

  /** Ends each call after its current batch, so that its client reconnects to another gateway. */
  synchronized void startDraining() {
    draining = true;
    idle.forEach(Thread::interrupt);
  }

  private boolean awaitBatch(FlightStream stream) {
    setIdle(true);
    try {
      return stream.next();
    } finally {
      setIdle(false);
    }
  }

  private synchronized void setIdle(boolean waiting) {
    idle.remove(Thread.currentThread());
    if (draining) {
      boolean unused = Thread.interrupted();
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the gateway is shutting down",
          "Reconnect, and send the batches that were not acknowledged.");
    }
    if (waiting) {
      idle.add(Thread.currentThread());
    }
  }

  private static Map<String, List<String>> parameters(@Nullable ArrowBuf metadata) {
    if (metadata == null || metadata.readableBytes() == 0) {
      return Map.of();
    }
    if (metadata.readableBytes() > METADATA_BYTES_MAX) {
      throw invalidMetadata(null);
    }
    byte[] bytes = new byte[(int) metadata.readableBytes()];
    metadata.getBytes(metadata.readerIndex(), bytes);
    JsonNode object;
    try {
      object = JSON.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION).readTree(bytes);
    } catch (IOException malformed) {
      throw invalidMetadata(malformed);
    }
    if (!object.isObject()) {
      throw invalidMetadata(null);
    }
    return object
        .propertyStream()
        .filter(each -> !each.getValue().isNull())
        .collect(Collectors.toMap(Map.Entry::getKey, each -> List.of(each.getValue().asText())));
  }

  private static WeirException invalidMetadata(@Nullable IOException cause) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "the batch's application metadata is not a JSON object of at most 4 KiB",
        "Omit it, or send parameters such as {\"channel\": \"c\", \"offset\": 1}.",
        cause);
  }
}
