package dev.praetor.interop.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.File;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks that files are replaced through {@link DurableFile}. The Java client cannot depend on it. */
@AnalyzeClasses(packages = "dev.praetor", importOptions = ImportOption.DoNotIncludeTests.class)
final class FileRulesTest {

    @ArchTest
    static final ArchRule onlyDurableFileRenames = noClasses()
            .that()
            // Log rotation replaces nothing.
            .haveNameNotMatching(".*\\.(DurableFile|RotatingFile|client\\.watch\\.LastKnown|spring\\.LastKnownConfig)")
            .should()
            .callMethod(Files.class, "move", Path.class, Path.class, CopyOption[].class)
            .orShould()
            .callMethod(File.class, "renameTo", File.class)
            .because("a power failure can lose a renamed file unless it and its directory are synced");

    @ArchTest
    static final ArchRule onlyDisposableFilesAreWrittenInPlace = noClasses()
            .that()
            .resideOutsideOfPackages("dev.praetor.bench..", "dev.praetor.build..")
            .and()
            .haveNameNotMatching(".*\\.(CaptureDirectory|RemoteExec|client\\.watch\\.LastKnown)")
            .should()
            .callMethodWhere(DescribedPredicate.describe(
                    "the target is Files.write or Files.writeString",
                    call -> call.getTargetOwner().isEquivalentTo(Files.class)
                            && call.getName().startsWith("write")))
            .because("a crash leaves such a file truncated; use DurableFile");

    @ArchTest
    static final ArchRule onlyFileModesUsesPosixPermissions = noClasses()
            .that()
            // The durable log exists only on Linux.
            .haveNameNotMatching(".*\\.(FileModes|jraft\\.storage\\.PrivateFiles)")
            .should()
            .callMethodWhere(DescribedPredicate.describe(
                    "the target reads or sets POSIX permissions",
                    call -> call.getName().matches("asFileAttribute|[gs]etPosixFilePermissions")))
            .because("Windows has none; use FileModes");
}
