package dev.weir.engine.protocol.grpc;

import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.PeriodStarts;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.v1.Filter;
import dev.weir.contracts.query.v1.Source;
import dev.weir.contracts.query.v1.StatementRequest;
import dev.weir.contracts.query.v1.Value;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts messages of the internal gRPC API to the gateway's request types. Stateless. */
final class QueryRequestDecoder {
  private QueryRequestDecoder() {}

  /**
   * Converts a message to a query request.
   *
   * @throws WeirException BAD_REQUEST for a message that no component of this release would send
   */
  static QueryRequest request(StatementRequest message) {
    try {
      return new QueryRequest(
              CallerMessages.decode(message.getCaller()),
              message.getSql(),
              values(message.getParametersList()),
              message.getFiltersList().stream().map(QueryRequestDecoder::filter).toList(),
              message.hasDefaultNamespace() ? message.getDefaultNamespace() : null,
              origin(message.getOrigin()),
              message.hasCluster() ? message.getCluster() : null,
              message.hasAsOf() ? Instant.parse(message.getAsOf()) : null,
              message.getTimeoutMillis(),
              message.getRowsMax(),
              message.getUseCache())
          .withOnlyIfRunning(message.getOnlyIfRunning())
          .withPeriodStarts(
              message.getWeekStart() == 0
                  ? null
                  : new PeriodStarts(
                      DayOfWeek.of(message.getWeekStart()), Month.of(message.getFiscalYearStart())))
          .withWriteId(message.hasWriteId() ? message.getWriteId() : null)
          .withTimeZone(message.hasTimeZone() ? ZoneId.of(message.getTimeZone()) : ZoneOffset.UTC);
    } catch (DateTimeException | IllegalArgumentException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the query request is malformed: " + e.getMessage(),
          "Run the same Weir release on all components of the warehouse.",
          e);
    }
  }

  private static Origin origin(Source source) {
    return new Origin(
        Origin.Kind.valueOf(source.getKind()),
        source.hasName() ? source.getName() : null,
        source.hasPart() ? source.getPart() : null);
  }

  private static TableFilter filter(Filter filter) {
    return new TableFilter(
        filter.getTable(),
        filter.getColumn(),
        TableFilter.Operator.valueOf(filter.getOperator()),
        values(filter.getValuesList()),
        FilterReach.decode(filter.getReach()));
  }

  private static List<@Nullable Object> values(List<Value> values) {
    List<@Nullable Object> decoded = new ArrayList<>();
    values.forEach(value -> decoded.add(value(value)));
    return decoded;
  }

  private static @Nullable Object value(Value value) {
    return switch (value.getKindCase()) {
      case NULL -> null;
      case TEXT -> value.getText();
      case INTEGER -> value.getInteger();
      case FLOATING -> value.getFloating();
      case DECIMAL -> new BigDecimal(value.getDecimal());
      case TRUTH -> value.getTruth();
      case DATE -> LocalDate.parse(value.getDate());
      case LOCAL_DATE_TIME -> LocalDateTime.parse(value.getLocalDateTime());
      case INSTANT -> Instant.parse(value.getInstant());
      case BINARY -> value.getBinary().toByteArray();
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("a parameter or filter value has no type");
    };
  }
}
