/** The endpoints under {@code /v1/acl}. */
@NullMarked
package dev.praetor.agent.http.handler.acl;

import org.jspecify.annotations.NullMarked;
