/** Config reports: which version of a KV prefix a service instance has applied or rejected. */
@NullMarked
package dev.praetor.model.report;

import org.jspecify.annotations.NullMarked;
