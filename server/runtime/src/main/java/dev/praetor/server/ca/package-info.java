/** The mesh certificate authority on the leader: initialization, rotation, renewal and signing. */
@NullMarked
package dev.praetor.server.ca;

import org.jspecify.annotations.NullMarked;
