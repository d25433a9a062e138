package dev.praetor.interop.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.praetor.base.memory.HeapShare;
import java.lang.management.MemoryUsage;

/** Checks that every limit that depends on the heap size is declared in {@link HeapShare}. */
@AnalyzeClasses(packages = "dev.praetor", importOptions = ImportOption.DoNotIncludeTests.class)
final class MemoryRulesTest {

    @ArchTest
    static final ArchRule onlyTheTableAsksForTheHeapSize = noClasses()
            .that()
            // The collector only reports it.
            .haveNameNotMatching(".*\\.(HeapShare|ProcessMetricsCollector)")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "the target is Runtime.maxMemory or MemoryUsage.getMax",
                    access -> access.getTargetOwner().isEquivalentTo(Runtime.class)
                            ? access.getName().equals("maxMemory")
                            : access.getTargetOwner().isEquivalentTo(MemoryUsage.class)
                                    && access.getName().equals("getMax")))
            .because("a share that HeapShare does not declare is not counted against the heap");

    @ArchTest
    static final ArchRule nothingElseDividesTheHeap = noClasses()
            .that()
            .resideOutsideOfPackage("dev.praetor.base.memory")
            .and()
            // These compare usage with the whole heap, or derive the quota from it.
            .haveNameNotMatching(".*\\.(HeapGuard|SnapshotSettings|CapacityTag)")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "the target is HeapShare.heap",
                    access -> access.getTargetOwner().isEquivalentTo(HeapShare.class)
                            && access.getName().equals("heap")))
            .because("a limit must be a constant of HeapShare");
}
