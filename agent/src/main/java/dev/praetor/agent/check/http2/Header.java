package dev.praetor.agent.check.http2;

/** A request or response header with a lowercase name. */
public record Header(String name, String value) {}
