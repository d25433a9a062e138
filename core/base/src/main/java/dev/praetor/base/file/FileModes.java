package dev.praetor.base.file;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * POSIX permissions such as {@code rw-------}, on systems that have them. On Windows, a file inherits its directory's
 * access control list instead.
 */
public final class FileModes {

    private FileModes() {}

    /** Whether files have POSIX permissions and numeric owners. */
    public static boolean areSupported() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    }

    /** Returns the attributes that create a file or directory with the given permissions. The umask applies. */
    public static FileAttribute<?>[] initial(String permissions) {
        return areSupported()
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /** Sets the permissions of an existing file, regardless of the umask. */
    public static void set(Path file, String permissions) throws IOException {
        if (areSupported()) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        }
    }
}
