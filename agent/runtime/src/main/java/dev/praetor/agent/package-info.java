/** Assembles the agent process from its configuration: the server, endpoints, and local services and checks. */
@NullMarked
package dev.praetor.agent;

import org.jspecify.annotations.NullMarked;
