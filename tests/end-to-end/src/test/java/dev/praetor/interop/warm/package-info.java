/**
 * Runs agents and commands one after another in a JVM that is already warm.
 *
 * <p><b>Problem.</b> The transcripts, the Go client's tests and the browser tests need hundreds of empty agents, each
 * for a second or two. Most of that CPU time goes to loading, interpreting and compiling the same code again.
 *
 * <p><b>Design.</b> The real launcher starts a {@link dev.praetor.interop.warm.WarmJvm} with its usual options, but with
 * a main class that reads command lines from standard input. An agent runs through the real {@code agent} command, and a
 * real SIGINT stops it.
 *
 * <p><b>Invariant.</b> A JVM runs one command line at a time, because logs and signal handlers belong to the process. It
 * gets another agent only if the last one shut down in order, on request.
 *
 * <p><b>Limits.</b> An agent cannot crash, freeze or have its own environment here, so such tests start a process. With
 * {@code -Dpraetor.soak}, every test does.
 */
@NullMarked
package dev.praetor.interop.warm;

import org.jspecify.annotations.NullMarked;
