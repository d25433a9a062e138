/** Produces each problem that {@code doctor} reports, follows its advice, and sees the problem clear. */
@NullMarked
package dev.praetor.interop.doctor;

import org.jspecify.annotations.NullMarked;
