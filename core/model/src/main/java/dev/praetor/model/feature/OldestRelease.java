package dev.praetor.model.feature;

import java.lang.module.ModuleDescriptor.Version;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The oldest release whose servers and client agents work with this one. Pure. */
public final class OldestRelease {
    /** Always the previous release. {@link ClusterVersion#SHARED} changes with it. */
    public static final String VERSION = "0.9.0";

    /** What to do about an older agent. */
    public static final String REMEDY = "Upgrade to " + VERSION + " first, or stop all servers for the upgrade; see"
            + " docs/operate/upgrades/upgrade.md#upgrade-from-an-older-release";

    private static final Pattern NUMBERS = Pattern.compile("\\d{1,9}\\.\\d{1,9}\\.\\d{1,9}");

    private OldestRelease() {}

    /**
     * Returns whether a Praetor build is too old.
     *
     * @param build starts with its version. An empty one is too old, and one without a version is a development build
     */
    public static boolean excludes(String build) {
        Matcher version = NUMBERS.matcher(build);
        return version.lookingAt()
                ? Version.parse(version.group()).compareTo(Version.parse(VERSION)) < 0
                : build.isEmpty();
    }
}
