package dev.weir.e2e.standalone;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a test class that uses the separate Weir process started by {@link FlightsWeir}. Such
 * classes run one at a time, concurrently with tests that do not use the process.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(FlightsWeir.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("flights example")
@interface OnFlights {}
