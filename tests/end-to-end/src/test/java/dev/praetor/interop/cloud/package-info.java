/** Tests that use the AWS SDK. They run in network namespaces, where they can reach only their own servers. */
@NullMarked
package dev.praetor.interop.cloud;

import org.jspecify.annotations.NullMarked;
