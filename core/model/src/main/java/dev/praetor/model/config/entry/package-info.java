/** Config entries for services, proxies and the mesh, and types shared by all kinds. */
@NullMarked
package dev.praetor.model.config.entry;

import org.jspecify.annotations.NullMarked;
