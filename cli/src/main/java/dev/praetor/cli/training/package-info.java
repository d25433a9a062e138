/** The workloads that the launcher runs to build the ahead-of-time caches. */
@NullMarked
package dev.praetor.cli.training;

import org.jspecify.annotations.NullMarked;
