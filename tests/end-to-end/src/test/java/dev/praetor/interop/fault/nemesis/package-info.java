/** The faults that the suite injects, one class per kind. */
@NullMarked
package dev.praetor.interop.fault.nemesis;

import org.jspecify.annotations.NullMarked;
