/**
 * Stateless validation of config entries, with one class per kind and Consul's error messages (semantics.md section
 * 12).
 */
@NullMarked
package dev.praetor.model.config.rule;

import org.jspecify.annotations.NullMarked;
