/**
 * Parses and renders prepared query templates, such as {@code ${match(1)}} (semantics.md row 9.3). The language and its
 * errors match Consul's HIL.
 */
@NullMarked
package dev.praetor.model.query.template;

import org.jspecify.annotations.NullMarked;
