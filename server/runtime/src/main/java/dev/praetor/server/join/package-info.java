/** The credentials of enrolled nodes: certificates of the cluster CA, and node identity tokens. */
@NullMarked
package dev.praetor.server.join;

import org.jspecify.annotations.NullMarked;
