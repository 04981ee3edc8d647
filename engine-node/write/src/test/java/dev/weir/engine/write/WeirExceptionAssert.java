package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Fluent assertions on a WeirException. */
public final class WeirExceptionAssert {
  private final WeirException failure;

  private WeirExceptionAssert(WeirException failure) {
    this.failure = failure;
  }

  public static WeirExceptionAssert by(ThrowingCallable call) {
    WeirException failure = catchThrowableOfType(WeirException.class, call);
    assertThat(failure).as("a failure").isNotNull();
    return new WeirExceptionAssert(failure);
  }

  public WeirExceptionAssert has(ErrorCode code) {
    assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code);
    return this;
  }

  public WeirExceptionAssert hasText(String part) {
    assertThat(failure).hasMessageContaining(part);
    return this;
  }

  WeirExceptionAssert lacksText(String part) {
    assertThat(failure).hasMessageNotContaining(part);
    return this;
  }

  public WeirExceptionAssert hints(String part) {
    assertThat(failure.hint()).contains(part);
    return this;
  }

  public WeirExceptionAssert at(int line, int column) {
    SourcePosition position = failure.position();
    assertThat(position).isNotNull();
    assertThat(position.line()).isEqualTo(line);
    assertThat(position.column()).isEqualTo(column);
    return this;
  }
}
