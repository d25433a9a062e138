package dev.praetor.base.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The mode and group of a file, to pass on to the file that replaces it so that its readers keep their access. */
public record FileAccess(int mode, int groupId) {

    private static final String MODE = "unix:mode";
    private static final String GROUP = "unix:gid";

    /** Returns empty unless the path leads to a regular file with POSIX permissions. */
    public static Optional<FileAccess> of(Path file) {
        if (!FileModes.areSupported() || !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new FileAccess((int) Files.getAttribute(file, MODE) & 0777, (int) Files.getAttribute(file, GROUP)));
        } catch (IOException deleted) {
            return Optional.empty();
        }
    }

    /**
     * Sets the group and mode of a file that this process has created, regardless of the umask. If the process may not
     * use the group, the file's own group gets only the permissions of other users.
     */
    public void applyTo(Path file) {
        try {
            Files.setAttribute(file, MODE, trySetGroup(file) ? mode : modeForAnotherGroup(), NOFOLLOW_LINKS);
        } catch (IOException ignored) {
            // Some file systems have fixed modes. The file is still usable.
        }
    }

    int modeForAnotherGroup() {
        return (mode & 0707) | ((mode & 07) << 3);
    }

    private boolean trySetGroup(Path file) {
        try {
            if ((int) Files.getAttribute(file, GROUP) != groupId) {
                Files.setAttribute(file, GROUP, groupId, NOFOLLOW_LINKS);
            }
            return true;
        } catch (IOException notAMember) {
            return false;
        }
    }
}
