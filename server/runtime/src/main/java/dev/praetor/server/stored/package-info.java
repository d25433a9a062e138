/**
 * Finds stored objects that work in Consul but would not work in Praetor.
 *
 * <p>A takeover or restore loads objects without validating them, because other releases may have accepted what this
 * one would not. Many objects are compiled only on use, such as a policy when a token needs it, so a loaded state can
 * still fail later. This package compiles them up front, with the code that will use them, and without network access.
 *
 * <p>A problem is <em>blocking</em> if Consul can use the object, or if that is unknown. It prevents a takeover. Any other
 * problem is a warning: the object is equally broken in Consul, or it works but behaves differently. A restore reports
 * both kinds and never fails because of them, since it may be the only way out of a disaster.
 *
 * <p>Running the write validation again does not work. It rejects objects that work well, such as a policy with a
 * repeated key, and misses problems that depend on other objects or on the server's files.
 */
@NullMarked
package dev.praetor.server.stored;

import org.jspecify.annotations.NullMarked;
