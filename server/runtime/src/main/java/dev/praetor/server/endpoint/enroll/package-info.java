/** Issues the first credentials of client agents: {@code auto_encrypt} and {@code auto_config}. */
@NullMarked
package dev.praetor.server.endpoint.enroll;

import org.jspecify.annotations.NullMarked;
