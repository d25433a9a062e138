/** Cloud auto-join: resolves {@code provider=…} join entries through the APIs of Kubernetes, AWS, GCE and Azure. */
@NullMarked
package dev.praetor.agent.discover;

import org.jspecify.annotations.NullMarked;
