package com.alipay.sofa.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.BatchAppender;
import com.alipay.sofa.jraft.core.ElectionTimeout;
import com.alipay.sofa.jraft.core.InitialCommit;
import com.alipay.sofa.jraft.core.LeaderLease;
import com.alipay.sofa.jraft.core.LogCache;
import com.alipay.sofa.jraft.core.ReadIndexService;
import com.alipay.sofa.jraft.core.UnlockedNode;
import com.alipay.sofa.jraft.util.CrcUtil;
import com.alipay.sofa.jraft.util.SignalHelper;
import com.alipay.sofa.jraft.util.ThreadHelper;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the assumptions that the patch directory's README lists against the bytecode in JRaft's jar. */
class PatchesTest {

    private static final Path SOURCES = Path.of("src/main/java");
    private static final Path PATCHES = SOURCES.resolve("com/alipay/sofa/jraft");

    @Test
    void everyPatchIsDeclaredInOnePlace() throws IOException {
        String declared = Files.readString(PATCHES.resolve("README.md"));
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                String name = file.getFileName().toString().replace(".java", "");
                if (!file.startsWith(PATCHES)) {
                    assertThat(file).content().doesNotContain("privateLookupIn", "setAccessible");
                } else if (!name.equals("package-info")) {
                    assertThat(declared).contains("| `" + name + "` |");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                BatchAppender.class,
                ElectionTimeout.class,
                InitialCommit.class,
                LeaderLease.class,
                LogCache.class,
                ReadIndexService.class,
                UnlockedNode.class
            })
    void privateMembersExist(Class<?> patch) throws IllegalAccessException {
        // Initialization looks them up, and throws if one is missing.
        assertThat(MethodHandles.lookup().ensureInitialized(patch)).isSameAs(patch);
    }

    @ParameterizedTest
    @ValueSource(classes = {CrcUtil.class, SignalHelper.class, ThreadHelper.class})
    void replacementsComeFirstAndHaveEveryPublicMethod(Class<?> replacement) throws Exception {
        List<String> required = original("util/" + replacement.getSimpleName()).methods().stream()
                .filter(method -> method.flags().has(AccessFlag.PUBLIC))
                .map(method -> name(method) + method.methodType())
                .toList();

        assertThat(location(replacement).toURI())
                .isNotEqualTo(location(Node.class).toURI());
        assertThat(replacement.getMethods())
                .extracting(method -> method.getName()
                        + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                                .descriptorString())
                .containsAll(required);
    }

    @ParameterizedTest
    @CsvSource({
        "core/NodeImpl, executeApplyingTasks, BallotBox.appendPendingTask",
        "core/NodeImpl, executeApplyingTasks, LogManager.appendEntries",
        "storage/impl/LogManagerImpl, getEntry, LogStorage.getEntry",
        "storage/impl/LogManagerImpl, getTerm, LogManagerImpl.getTermFromLogStorage",
        "storage/impl/LogManagerImpl, appendEntries, LogManagerImpl.writeLock",
        "storage/impl/LogManagerImpl, appendEntries, LogManagerImpl.wakeupAllWaiter",
        "storage/impl/LogManagerImpl, wakeupAllWaiter, ThreadPoolsFactory.runInThread",
        "storage/impl/LogManagerImpl, wakeupAllWaiter, LogManagerImpl.groupId",
        "core/ReplicatorGroupImpl, addReplicator, ReplicatorGroupImpl.commonOptions",
        "core/Replicator, startHeartbeatTimer, ReplicatorOptions.getDynamicHeartBeatTimeoutMs",
        "core/NodeImpl, randomTimeout, RaftOptions.getMaxElectionDelayMs",
        "util/RepeatedTimer, schedule, RepeatedTimer.adjustTimeout",
        "core/NodeImpl, isCurrentLeaderValid, NodeOptions.getElectionTimeoutMs",
        "core/NodeImpl, isCurrentLeaderValid, NodeImpl.lastLeaderTimestamp",
        "core/NodeImpl, checkDeadNodes0, 9223372036854775807", // Long.MAX_VALUE, the lease of a sole voter
        "core/NodeImpl, checkDeadNodes0, NodeOptions.getLeaderLeaseTimeoutMs",
        "core/NodeImpl, checkLeaderLease, NodeOptions.getLeaderLeaseTimeoutMs",
        "util/Utils, <clinit>, jraft.max_collector_size_per_thread",
        "util/ByteBufferCollector, <clinit>, Utils.MAX_COLLECTOR_SIZE_PER_THREAD",
    })
    void jraftStillMakesTheCallsThatPatchesDependOn(String type, String method, String used) throws Exception {
        assertThat(users(type, used)).contains(method);
    }

    @Test
    void nodeKeepsTheOptionsThatItIsGiven() throws Exception {
        assertThat(users("core/NodeImpl", "NodeOptions.copy")).isEmpty();
        assertThat(users("core/NodeImpl", "RaftOptions.copy")).isEmpty();
    }

    @Test
    void anAppendNeedsOnlyTheFieldsThatBatchAppenderSets() throws Exception {
        assertThat(original("core/NodeImpl$LogEntryAndClosure").fields())
                .map(field -> field.fieldName().stringValue())
                .containsExactlyInAnyOrder("entry", "done", "expectedTerm", "shutdownLatch");
    }

    @Test
    void onlyReadIndexAndTheLifecycleUseTheReadService() throws Exception {
        assertThat(users("core/NodeImpl", "NodeImpl.readOnlyService"))
                .containsOnly("init", "readIndex", "onError", "shutdown", "join");
    }

    /** Returns the methods of a JRaft class that use a member or a constant. */
    private static List<String> users(String type, String used) throws Exception {
        return original(type).methods().stream()
                .filter(method -> references(method).anyMatch(used::equals))
                .map(PatchesTest::name)
                .toList();
    }

    private static Stream<String> references(MethodModel method) {
        return method.code().stream().flatMap(CodeModel::elementStream).map(element -> switch (element) {
            case InvokeInstruction call -> qualifiedName(call.method());
            case FieldInstruction access -> qualifiedName(access.field());
            case ConstantInstruction constant -> constant.constantValue().toString();
            default -> "";
        });
    }

    private static String qualifiedName(MemberRefEntry member) {
        return member.owner().asSymbol().displayName() + "." + member.name();
    }

    private static String name(MethodModel method) {
        return method.methodName().stringValue();
    }

    private static ClassModel original(String type) throws Exception {
        try (ZipFile jar = new ZipFile(Path.of(location(Node.class).toURI()).toFile())) {
            return ClassFile.of()
                    .parse(jar.getInputStream(jar.getEntry("com/alipay/sofa/jraft/" + type + ".class"))
                            .readAllBytes());
        }
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
