/** A small HTTP client for CLI commands, optimized for startup time. */
@NullMarked
package dev.praetor.cli.client;

import org.jspecify.annotations.NullMarked;
