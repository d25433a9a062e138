package dev.praetor.server.ca;

import java.time.Instant;

/** When the active root and the certificate that signs leaves expire. */
public record CaExpiry(Instant root, Instant signing) {}
