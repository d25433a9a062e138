/** ACLs, config entries, prepared queries and events. */
@NullMarked
package dev.praetor.client.admin;

import org.jspecify.annotations.NullMarked;
