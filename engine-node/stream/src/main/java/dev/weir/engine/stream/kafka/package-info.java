/** The Stream source that reads a Kafka topic of JSON rows or Debezium change events. */
@NullMarked
package dev.weir.engine.stream.kafka;

import org.jspecify.annotations.NullMarked;
