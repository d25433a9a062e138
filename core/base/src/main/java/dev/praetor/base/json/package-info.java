/** A JSON tree parser for configuration and the CLI. Records use their own codecs. */
@NullMarked
package dev.praetor.base.json;

import org.jspecify.annotations.NullMarked;
