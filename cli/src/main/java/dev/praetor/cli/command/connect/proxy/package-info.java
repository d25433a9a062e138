/** The built-in TCP proxy of {@code connect proxy}. Each connection runs on virtual threads. */
@NullMarked
package dev.praetor.cli.command.connect.proxy;

import org.jspecify.annotations.NullMarked;
