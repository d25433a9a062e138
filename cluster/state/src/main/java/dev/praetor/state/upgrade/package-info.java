/** What the state machine needs to replay the logs of earlier releases; see docs/internals/stored-data.md. */
@NullMarked
package dev.praetor.state.upgrade;

import org.jspecify.annotations.NullMarked;
