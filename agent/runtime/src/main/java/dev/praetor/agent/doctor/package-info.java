/** The {@code doctor} endpoint. */
@NullMarked
package dev.praetor.agent.doctor;

import org.jspecify.annotations.NullMarked;
