/** Config entry kinds, parsing and encodings (http-api.md section 3.9). */
@NullMarked
package dev.praetor.model.config;

import org.jspecify.annotations.NullMarked;
