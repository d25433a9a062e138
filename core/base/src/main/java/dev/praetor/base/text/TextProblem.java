package dev.praetor.base.text;

/**
 * Where and why a parser stopped.
 *
 * @param detail the parser's own words, without the position. May quote the input
 */
public record TextProblem(TextPosition position, String detail) {}
