package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import java.time.Duration;

/** How long a request may take. */
@GoStruct("TimeoutFilter")
public record TimeoutFilter(Duration requestTimeout, Duration idleTimeout) {}
