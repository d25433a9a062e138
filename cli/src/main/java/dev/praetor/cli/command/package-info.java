/** The top-level commands, one class each. */
@NullMarked
package dev.praetor.cli.command;

import org.jspecify.annotations.NullMarked;
