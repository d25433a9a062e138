/** Virtual IPs and the service topology. */
@NullMarked
package dev.praetor.model.mesh;

import org.jspecify.annotations.NullMarked;
