package dev.weir.engine.protocol.postgres.insert;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InsertShapeTest {
  @Test
  void shouldNotMergeCallsOfSequenceFunctions() {
    assertThat(InsertShape.find("INSERT INTO t VALUES (upper('nextval'))")).isPresent();
    assertThat(InsertShape.find("INSERT INTO t VALUES (NEXTVAL('s'))")).isEmpty();
    assertThat(InsertShape.find("INSERT INTO t VALUES (pg_catalog.currval('s'))")).isEmpty();
  }
}
