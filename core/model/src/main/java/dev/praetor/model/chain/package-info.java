/** Compiles routers, splitters and resolvers into discovery chains. */
@NullMarked
package dev.praetor.model.chain;

import org.jspecify.annotations.NullMarked;
