/** The endpoints for config reports. The design note is in {@link dev.praetor.state.report}. */
@NullMarked
package dev.praetor.server.endpoint.report;

import org.jspecify.annotations.NullMarked;
