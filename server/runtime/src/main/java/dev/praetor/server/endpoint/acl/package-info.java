/** The ACL service: tokens, policies, roles, auth methods and logins. */
@NullMarked
package dev.praetor.server.endpoint.acl;

import org.jspecify.annotations.NullMarked;
