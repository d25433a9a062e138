/** Watches server results with blocking queries. */
@NullMarked
package dev.praetor.agent.follow;

import org.jspecify.annotations.NullMarked;
