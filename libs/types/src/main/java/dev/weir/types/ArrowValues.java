package dev.weir.types;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Period;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DateMilliVector;
import org.apache.arrow.vector.Decimal256Vector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.DurationVector;
import org.apache.arrow.vector.ExtensionTypeVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.FixedSizeBinaryVector;
import org.apache.arrow.vector.Float2Vector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntervalMonthDayNanoVector;
import org.apache.arrow.vector.LargeVarCharVector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeMilliVector;
import org.apache.arrow.vector.TimeNanoVector;
import org.apache.arrow.vector.TimeSecVector;
import org.apache.arrow.vector.TimeStampVector;
import org.apache.arrow.vector.UInt8Vector;
import org.apache.arrow.vector.ValueVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VariableWidthFieldVector;
import org.apache.arrow.vector.ViewVarCharVector;
import org.apache.arrow.vector.complex.FixedSizeListVector;
import org.apache.arrow.vector.complex.LargeListVector;
import org.apache.arrow.vector.complex.ListVector;
import org.apache.arrow.vector.complex.MapVector;
import org.apache.arrow.vector.complex.StructVector;
import org.apache.arrow.vector.dictionary.DictionaryProvider;
import org.apache.arrow.vector.types.pojo.DictionaryEncoding;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of a client's Arrow vectors as input values for {@link ValueConverter}.
 *
 * <p>Dictionaries, views and lists of NULLs can describe far more data than they occupy, so all
 * reads are charged to one limit. Not thread-safe.
 */
public final class ArrowValues {
  /** The charge for one element of a list or map, which becomes at least one Java object. */
  private static final int ELEMENT_BYTES = 16;

  /** Returns the value at an index of one vector, or null. */
  public interface Reader {
    @Nullable Object read(int index);
  }

  /** A value that no column accepts, described for the message. */
  private record Unsupported(String description) {
    @Override
    public String toString() {
      return description;
    }
  }

  private final DictionaryProvider dictionaries;
  private final LongConsumer limit;
  private long bytes;

  /**
   * Creates a reader.
   *
   * @param limit receives the total of the bytes read, and throws if that is too much
   */
  public ArrowValues(DictionaryProvider dictionaries, LongConsumer limit) {
    this.dictionaries = dictionaries;
    this.limit = limit;
  }

  public Reader of(ValueVector vector) {
    DictionaryEncoding encoding = vector.getField().getDictionary();
    Reader values = encoding == null ? plain(vector) : decoded((BaseIntVector) vector, encoding);
    return index -> vector.isNull(index) ? null : values.read(index);
  }

  private Reader decoded(BaseIntVector indexes, DictionaryEncoding encoding) {
    FieldVector dictionary = dictionaries.lookup(encoding.getId()).getVector();
    Reader values = of(dictionary);
    return index ->
        values.read(
            (int) Objects.checkIndex(indexes.getValueAsLong(index), dictionary.getValueCount()));
  }

  private Reader plain(ValueVector source) {
    return switch (source) {
      case ExtensionTypeVector<?> vector -> of(vector.getUnderlyingVector());
      case BitVector vector -> index -> vector.get(index) != 0;
      case UInt8Vector vector -> vector::getObjectNoOverflow;
      case BaseIntVector vector -> vector::getValueAsLong;
      case Float2Vector vector -> vector::getValueAsFloat;
      case Float4Vector _, Float8Vector _, DecimalVector _, Decimal256Vector _ -> source::getObject;
      case FixedSizeBinaryVector vector -> index -> charged(vector.get(index));
      case VarCharVector _, LargeVarCharVector _, ViewVarCharVector _ ->
          index -> text(bytes((VariableWidthFieldVector) source, index));
      case VariableWidthFieldVector vector -> index -> bytes(vector, index);
      case DateDayVector vector -> index -> TimeScale.date(vector.get(index));
      case DateMilliVector _ -> temporal(source, TimeScale.MILLIS::timestamp);
      case TimeSecVector _, TimeMilliVector _, TimeMicroVector _, TimeNanoVector _ ->
          temporal(source, TimeScale.of(source)::time);
      case TimeStampVector _ -> temporal(source, TimeScale.of(source)::timestamp);
      case IntervalMonthDayNanoVector vector ->
          index ->
              interval(vector.getObject(index).getPeriod(), vector.getObject(index).getDuration());
      case DurationVector vector -> index -> interval(Period.ZERO, vector.getObject(index));
      default -> nested(source);
    };
  }

  private Reader nested(ValueVector source) {
    return switch (source) {
      case MapVector vector -> {
        List<FieldVector> members = vector.getDataVector().getChildrenFromFields();
        Reader keys = of(members.get(0));
        Reader values = of(members.get(1));
        yield index -> {
          int start = vector.getElementStartIndex(index);
          int end = vector.getElementEndIndex(index);
          return new MapEntries(elements(keys, start, end), elements(values, start, end));
        };
      }
      case ListVector vector -> {
        Reader values = of(vector.getDataVector());
        yield index ->
            elements(values, vector.getElementStartIndex(index), vector.getElementEndIndex(index));
      }
      case LargeListVector vector -> {
        Reader values = of(vector.getDataVector());
        yield index ->
            elements(values, vector.getElementStartIndex(index), vector.getElementEndIndex(index));
      }
      case FixedSizeListVector vector -> {
        Reader values = of(vector.getDataVector());
        long size = vector.getListSize();
        yield index -> elements(values, index * size, (index + 1) * size);
      }
      case StructVector vector -> struct(vector);
      default -> {
        Object value = new Unsupported("a value of the Arrow type " + source.getField().getType());
        yield _ -> value;
      }
    };
  }

  private Reader struct(StructVector vector) {
    List<FieldVector> members = vector.getChildrenFromFields();
    List<@Nullable Object> names = members.stream().<Object>map(FieldVector::getName).toList();
    List<Reader> readers = members.stream().map(this::of).toList();
    return index ->
        new MapEntries(names, elements(i -> readers.get(i).read(index), 0, readers.size()));
  }

  private List<@Nullable Object> elements(Reader values, long start, long end) {
    charge(Math.multiplyExact(end - start, ELEMENT_BYTES));
    List<@Nullable Object> elements = new ArrayList<>((int) (end - start));
    for (long i = start; i < end; i++) {
      elements.add(values.read(Math.toIntExact(i)));
    }
    return elements;
  }

  private byte[] bytes(VariableWidthFieldVector vector, int index) {
    charge(vector.getValueLength(index));
    return vector.get(index);
  }

  private byte[] charged(byte[] value) {
    charge(value.length);
    return value;
  }

  private void charge(long size) {
    if (size < 0) {
      throw new IllegalArgumentException("the offsets of a vector decrease");
    }
    bytes += size;
    limit.accept(bytes);
  }

  private static Object interval(Period period, Duration time) {
    return time.getNano() % 1_000 == 0
        ? period + time.toString().substring(1)
        : new Unsupported("an interval with nanoseconds");
  }

  private static Object text(byte[] utf8) {
    return ScalarValues.isUtf8(utf8, 0, utf8.length)
        ? new String(utf8, StandardCharsets.UTF_8)
        : new Unsupported("the invalid UTF-8 string \\x" + HexFormat.of().formatHex(utf8));
  }

  private static Reader temporal(ValueVector vector, LongFunction<Object> value) {
    IntToLongFunction counts = TimeScale.counts(vector);
    return index -> {
      try {
        return value.apply(counts.applyAsLong(index));
      } catch (DateTimeException overflow) {
        return new Unsupported("the time " + counts.applyAsLong(index));
      }
    };
  }
}
