package dev.weir.engine.protocol.flight;

import org.apache.arrow.flight.SessionOptionValueVisitor;
import org.jspecify.annotations.Nullable;

/** Extracts the value of a string session option; returns null for other types. */
final class StringOptionVisitor implements SessionOptionValueVisitor<@Nullable String> {
  @Override
  public @Nullable String visit(String value) {
    return value;
  }

  @Override
  public @Nullable String visit(boolean value) {
    return null;
  }

  @Override
  public @Nullable String visit(long value) {
    return null;
  }

  @Override
  public @Nullable String visit(double value) {
    return null;
  }

  @Override
  public @Nullable String visit(String[] value) {
    return null;
  }

  @Override
  public @Nullable String visit(Void value) {
    return null;
  }
}
