package dev.praetor.server.ca;

import java.time.Duration;

/** The time until the active root and the certificate that signs leaves expire. */
public record CaExpiry(Duration root, Duration signing) {}
