package dev.weir.web.remote;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.contracts.rows.ChannelStatus;
import dev.weir.contracts.rows.RowReceipt;
import dev.weir.contracts.upload.FilePreview;
import java.io.IOException;
import java.util.List;

/** Parses the JSON payloads of gateway responses, ignoring the fields of other versions. */
final class GatewayResponses {
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private GatewayResponses() {}

  static QueryStatus status(ByteString json) {
    return read(json, new TypeReference<>() {});
  }

  static StatementDescription description(ByteString json) {
    return read(json, new TypeReference<>() {});
  }

  static FilePreview preview(ByteString json) {
    return read(json, new TypeReference<>() {});
  }

  static List<QueryStatus> history(ByteString json) {
    return read(json, new TypeReference<>() {});
  }

  static List<GatewayReport> reports(ByteString json) {
    return read(json, new TypeReference<>() {});
  }

  static List<TableUseLog> uses(ByteString json) {
    return read(json, new TypeReference<>() {});
  }

  static RowReceipt receipt(ByteString json) {
    return read(json, new TypeReference<>() {});
  }

  static ChannelStatus channel(ByteString json) {
    return read(json, new TypeReference<>() {});
  }

  private static <T> T read(ByteString json, TypeReference<T> type) {
    try {
      return JSON.readValue(json.newInput(), type);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.INTERNAL,
          "failed to parse the gateway's response: " + e.getMessage(),
          "Run the same Weir version on all components of the warehouse.",
          e);
    }
  }
}
