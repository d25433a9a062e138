/** Discovery chain config entries: routers, splitters and resolvers. */
@NullMarked
package dev.praetor.model.config.chain;

import org.jspecify.annotations.NullMarked;
