/**
 * The {@code status} command, which is the web UI's overview in a terminal, and {@code doctor}. All three give the same
 * {@link dev.praetor.model.verdict verdict}.
 *
 * <p>They run during incidents, so any request may fail or hang. Requests therefore run in parallel, each with a
 * timeout, and allow stale results. A part that cannot be read becomes a warning, and the rest is still printed. The
 * number of requests does not depend on the number of failures, because only the first few are explained.
 */
@NullMarked
package dev.praetor.cli.command.status;

import org.jspecify.annotations.NullMarked;
