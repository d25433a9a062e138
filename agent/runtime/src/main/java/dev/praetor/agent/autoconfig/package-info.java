/** Client agent enrollment with {@code auto_encrypt} and {@code auto_config}, on both sides. */
@NullMarked
package dev.praetor.agent.autoconfig;

import org.jspecify.annotations.NullMarked;
