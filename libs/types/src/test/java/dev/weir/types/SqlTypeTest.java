package dev.weir.types;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTypeTest {
  @Test
  void shouldGiveEachNameToOneType() {
    assertThat(Arrays.stream(SqlType.values()).flatMap(type -> type.names().stream()))
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource
  void shouldReadANativeTypeBackFromIceberg(SqlType type) {
    if (type.storage() instanceof Storage.Native stored) {
      assertThat(SqlType.of(stored.type())).isEqualTo(type);
      assertThat(ArrowTypeMapping.arrowType(stored.type())).isEqualTo(type.arrow());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "QUATERNION(8", "LIST", "ARRAY", "MAP"})
  void shouldNotResolveAnUnknownOrIncompleteName(String name) {
    assertThat(SqlType.of(name)).isEqualTo(SqlType.UNKNOWN);
  }
}
