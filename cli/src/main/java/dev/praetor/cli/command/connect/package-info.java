/** The {@code connect} commands, which manage the service mesh. */
@NullMarked
package dev.praetor.cli.command.connect;

import org.jspecify.annotations.NullMarked;
