/** Remote execution: runs the jobs of the {@code exec} command when {@code disable_remote_exec} is false. */
@NullMarked
package dev.praetor.agent.exec;

import org.jspecify.annotations.NullMarked;
