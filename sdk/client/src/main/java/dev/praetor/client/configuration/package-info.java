/** Binds keys to records. */
@NullMarked
package dev.praetor.client.configuration;

import org.jspecify.annotations.NullMarked;
