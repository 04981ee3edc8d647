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
 * A class that works on the Weir that {@link FlightsWeir} starts, in a process of its own: one
 * after the other, and beside the tests that do without it.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(FlightsWeir.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("flights example")
@interface OnFlights {}
