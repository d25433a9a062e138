/** Asynchronous results that need no waiting thread. */
@NullMarked
package dev.praetor.base.reply;

import org.jspecify.annotations.NullMarked;
