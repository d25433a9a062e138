/** The agent's own tokens, and token resolution for requests that it handles locally. */
@NullMarked
package dev.praetor.agent.acl;

import org.jspecify.annotations.NullMarked;
