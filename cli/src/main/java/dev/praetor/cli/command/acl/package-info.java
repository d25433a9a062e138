/** Code shared by the ACL commands, and the commands for setting up ACLs. */
@NullMarked
package dev.praetor.cli.command.acl;

import org.jspecify.annotations.NullMarked;
