/** The endpoints below {@code /v1/praetor/}, which Consul does not have. */
@NullMarked
package dev.praetor.agent.http.handler.praetor;

import org.jspecify.annotations.NullMarked;
