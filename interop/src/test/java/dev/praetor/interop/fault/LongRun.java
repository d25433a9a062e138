package dev.praetor.interop.fault;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;

/** Marks a test class whose duration is set by {@code -Dpraetor.fault.time} and may exceed the default test timeout. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Timeout(value = 7, unit = TimeUnit.DAYS)
@interface LongRun {}
