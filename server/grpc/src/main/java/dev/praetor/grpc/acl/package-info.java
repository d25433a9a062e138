/** ACL login and logout with auth methods (wire-grpc.md section 7.4). */
@NullMarked
package dev.praetor.grpc.acl;

import org.jspecify.annotations.NullMarked;
