/** The state that the key, service, configuration and lock APIs of one client share. */
@NullMarked
package dev.praetor.client.context;

import org.jspecify.annotations.NullMarked;
