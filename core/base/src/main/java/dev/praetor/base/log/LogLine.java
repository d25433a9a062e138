package dev.praetor.base.log;

import java.time.Instant;
import java.util.List;
import org.slf4j.event.KeyValuePair;
import org.slf4j.event.Level;

/**
 * One log event.
 *
 * @param module the dotted logger name
 * @param pairs the key-value pairs in insertion order
 */
public record LogLine(Instant time, Level level, String module, String message, List<KeyValuePair> pairs) {}
