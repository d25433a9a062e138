/** Replicates the settings that the cluster owns. {@code SettingsMerge} has the rules. */
@NullMarked
package dev.praetor.server.clustersettings;

import org.jspecify.annotations.NullMarked;
