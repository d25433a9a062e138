/** Resolves tokens that are stored only on other servers. */
@NullMarked
package dev.praetor.server.auth.remote;

import org.jspecify.annotations.NullMarked;
