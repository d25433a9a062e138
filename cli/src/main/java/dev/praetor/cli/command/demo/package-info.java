/**
 * The guided tour of {@code praetor demo}.
 *
 * <p>The demo has no privileged access: agents, mirrors and the commands that it shows are child processes of the same
 * installation, and everything else uses the HTTP API or DNS. Each {@code Step} judges its claim by what the sample application,
 * the API and the commands report. {@code Workspace} isolates the processes from the user's
 * environment, and removes them with their files.
 */
@NullMarked
package dev.praetor.cli.command.demo;

import org.jspecify.annotations.NullMarked;
