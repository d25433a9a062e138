/** A JSON parser and writer, and adapters for records and other types. */
@NullMarked
package dev.praetor.client.json;

import org.jspecify.annotations.NullMarked;
