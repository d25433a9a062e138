package dev.praetor.interop.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.ObjectInputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import java.util.random.RandomGenerator;

/** Restricts what each package may use. Each rule gives its reason. */
@AnalyzeClasses(packages = "dev.praetor", importOptions = ImportOption.DoNotIncludeTests.class)
final class PackageRulesTest {

    @ArchTest
    static final ArchRule memberlistUsesNoSockets = noClasses()
            .that()
            .resideInAnyPackage("dev.praetor.gossip.swim..", "dev.praetor.gossip.codec..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.netty..",
                    "java.nio.channels..",
                    "java.nio.file..",
                    "dev.praetor.gossip.transport..",
                    "dev.praetor.gossip.serf..")
            .because("the simulation runs all of it in virtual time");

    @ArchTest
    static final ArchRule onlyLocalSettingsAreDiscovered = noClasses()
            .that(not(nameMatching("dev\\.praetor\\.agent\\.(discover\\..*|autoconfig\\.EnrollmentServers"
                    + "|cluster\\.(AutoJoin|GatewayFederation))")))
            .should()
            .dependOnClassesThat(nameMatching("dev\\.praetor\\.agent\\.discover\\.Discovery"))
            .because("an exec= entry runs a command, so an address from a request or a token must never be resolved");

    @ArchTest
    static final ArchRule stateDoesNoIo = noClasses()
            .that()
            .resideInAPackage("dev.praetor.state..")
            .and()
            .resideOutsideOfPackage("dev.praetor.state.snapshot..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("java.io..", "java.nio.file..", "java.nio.channels..", "java.net..")
                    .and(not(nameMatching("java\\.io\\.(IOException|UncheckedIOException|Serializable)"))))
            .because("the state machine is pure: the same log gives the same state on every server");

    @ArchTest
    static final ArchRule snapshotsUseOnlyCallerStreams = noClasses()
            .that()
            .resideInAPackage("dev.praetor.state.snapshot..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..")
                    .or(nameMatching("java\\.io\\.(File|RandomAccessFile).*")))
            .because("where a snapshot lies is not the state's business");

    @ArchTest
    static final ArchRule stateHasNoThreads = noClasses()
            .that()
            .resideInAPackage("dev.praetor.state..")
            .should()
            .dependOnClassesThat(assignableTo(Thread.class)
                    .or(assignableTo(Executor.class))
                    .or(assignableTo(Lock.class))
                    .or(assignableTo(Future.class)))
            .because("the apply thread owns the state; readers use published snapshots");

    @ArchTest
    static final ArchRule stateReadsNoClock = noClasses()
            .that()
            .resideInAPackage("dev.praetor.state..")
            .should()
            .callMethodWhere(new StaticCalls("java.lang.System", "currentTimeMillis", "nanoTime"))
            .orShould()
            .callMethodWhere(new StaticCalls("java.time.*", "now"))
            .orShould()
            .dependOnClassesThat(resideInAnyPackage("dev.praetor.base.time.."))
            .because("commands carry every time");

    @ArchTest
    static final ArchRule stateUsesNoRandomness = noClasses()
            .that()
            .resideInAPackage("dev.praetor.state..")
            .should()
            .dependOnClassesThat(assignableTo(RandomGenerator.class))
            .orShould()
            .callMethodWhere(new StaticCalls("java.util.UUID", "randomUUID"))
            .orShould()
            .callMethodWhere(new StaticCalls("java.lang.Math", "random"))
            .because("commands carry every UUID and random number");

    @ArchTest
    static final ArchRule userPatternsRunInLinearTime = noClasses()
            .that()
            .resideInAnyPackage("dev.praetor..filter..", "dev.praetor..query..", "dev.praetor..acl..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("java.util.regex.."))
            .allowEmptyShould(true)
            .because("a backtracking engine on a user's pattern is a denial of service");

    @ArchTest
    static final ArchRule nothingDeserializesJavaObjects = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage("com.alipay.remoting..", "com.caucho..")
                    .or(nameMatching("com\\.alipay\\.sofa\\.jraft\\.rpc\\.impl\\.Bolt.*"))
                    .or(assignableTo(ObjectInputStream.class)))
            .because("Bolt and Hessian on a cluster port were a remote code execution elsewhere");

    /**
     * {@code client.grpc} cannot use our address parser, and resolves only registered service addresses. The same goes
     * for the client's {@code SocketTransport}, whose hosts {@code Address.parse} has checked.
     */
    @ArchTest
    static final ArchRule numbersAreNotResolvedAsHosts = noClasses()
            .that()
            .resideOutsideOfPackages("dev.praetor.base.go..", "dev.praetor.bench..", "dev.praetor.client.grpc..")
            .and()
            .doNotHaveFullyQualifiedName("dev.praetor.client.http.SocketTransport$Exchange")
            .should()
            .callMethodWhere(new StaticCalls("java.net.InetAddress", "getByName", "getAllByName", "ofLiteral"))
            .orShould()
            .callMethodWhere(new StaticCalls("java.net.Inet4Address", "ofLiteral", "ofPosixLiteral"))
            .orShould()
            .callConstructor(InetSocketAddress.class, String.class, int.class)
            .orShould()
            .callConstructor(Socket.class, String.class, int.class)
            .because("the JDK takes 8500 for the address 0.0.33.52: GoHosts and GoAddress do not");

    @ArchTest
    static final ArchRule noOtherHttpClient = noClasses()
            .that()
            // The Java SDK cannot depend on base, and AwsHttp configures the AWS SDK's own transport.
            .haveNameNotMatching(".*\\.(client\\.http\\.TcpTransport|testing\\.Servers|aws\\.AwsHttp)")
            .should()
            .dependOnClassesThat(assignableTo(HttpClient.class)
                    .or(assignableTo(HttpURLConnection.class))
                    .or(nameMatching("io\\.netty\\..*\\.Http(ClientCodec|RequestEncoder)")))
            .because("base.http handles proxies, limits and Go's error messages once");

    @ArchTest
    static final ArchRule onlyTheHttpClientParsesResponses = noClasses()
            .that()
            .resideOutsideOfPackage("dev.praetor.base.http")
            .and()
            // This load generator keeps its connections open.
            .doNotHaveSimpleName("TrainingLoad")
            .should()
            .callMethodWhere(new StaticCalls("dev.praetor.base.http.OpenResponse", "read"))
            .because("code that writes its own requests is a second HTTP client; use Connector or WebClient");

    @ArchTest
    static final ArchRule onePackageStartsProcesses = noClasses()
            .that()
            // The Java SDK cannot depend on base.
            .resideOutsideOfPackages("dev.praetor.base.process", "dev.praetor.testing..", "dev.praetor.bench..")
            .should()
            .dependOnClassesThat(assignableTo(ProcessBuilder.class))
            .orShould()
            .callMethodWhere(new StaticCalls("java.lang.Runtime", "exec"))
            .because("ChildProcess and Programs handle process groups, pipes and Go's error messages once");

    @ArchTest
    static final ArchRule onlyCoreRaftMessagesAreHandled = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage("com.alipay.sofa.jraft.rpc.impl.cli.."))
            .because("JRaft's administrative messages would let anyone on the port change the members");

    @ArchTest
    static final ArchRule modelDoesNoNetworkOrFileIo = noClasses()
            .that()
            .resideInAPackage("dev.praetor.model..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.netty.channel..", "java.nio.file..", "java.net.http.."))
            .because("the model is records and their forms");

    @ArchTest
    static final ArchRule librariesPrintNothing = noClasses()
            .that()
            .resideOutsideOfPackages("dev.praetor.cli..", "dev.praetor.bench..", "dev.praetor.build..")
            .and()
            .doNotHaveFullyQualifiedName("dev.praetor.embedded.Main")
            .should()
            .accessField(System.class, "out")
            .because("what a library has to say goes to SLF4J");

    @ArchTest
    static final ArchRule loggingUsesSlf4j = noClasses()
            .should()
            .dependOnClassesThat(
                    resideInAnyPackage("java.util.logging..", "org.apache.log4j..", "org.apache.logging.."))
            .because("levels and formats are set in one place");

    @ArchTest
    static final ArchRule noStaticMutableState =
            fields().that().areStatic().should().beFinal().because("every mutable object has one named owner");

    @ArchTest
    static final ArchRule recordsDoNotShowSecrets =
            classes().that().areRecords().should(new HideSecrets()).because("what is logged may be read by many");

    @ArchTest
    static final ArchRule everyPackageIsNullMarked =
            classes().should(new BeNullMarked()).because("NullAway checks what is marked");
}
