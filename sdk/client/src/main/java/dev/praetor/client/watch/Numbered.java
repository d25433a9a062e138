package dev.praetor.client.watch;

/** A watch value with a sequence number that orders it among the others. */
record Numbered<T>(T value, long sequence) {}
