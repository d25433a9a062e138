/** The agent as an operating system process: startup order, reloads and shutdown. */
@NullMarked
package dev.praetor.agent.process;

import org.jspecify.annotations.NullMarked;
