/** The interface through which features add their methods, leader tasks and commit listeners to a server. */
@NullMarked
package dev.praetor.server.module;

import org.jspecify.annotations.NullMarked;
