package dev.praetor.interop.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks that modules depend only on lower layers, and that packages have no cycles. */
@AnalyzeClasses(packages = "dev.praetor", importOptions = ImportOption.DoNotIncludeTests.class)
final class DependencyRulesTest {

    private static final DescribedPredicate<JavaClass> GRPC_TRANSPORT = resideInAnyPackage(
            "dev.praetor.grpc", "dev.praetor.grpc.http2", "dev.praetor.grpc.proto", "dev.praetor.grpc.health");

    @ArchTest
    static final ArchRule apisDoNotDependOnTheServer = noClasses()
            .that()
            .resideInAnyPackage("dev.praetor.agent.http..", "dev.praetor.agent.dns..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.praetor.server..", "dev.praetor.mesh..", "dev.praetor.migration..", "dev.praetor.consensus..");

    @ArchTest
    static final ArchRule dependenciesPointDown = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .optionalLayer("spring")
            .definedBy("dev.praetor.spring..")
            .layer("testing")
            .definedBy("dev.praetor.testing..")
            .layer("embedded")
            .definedBy("dev.praetor.embedded..")
            .layer("cli")
            .definedBy("dev.praetor.cli..")
            .layer("agent")
            .definedBy("dev.praetor.agent..")
            .layer("migration")
            .definedBy("dev.praetor.migration..")
            .layer("mesh")
            .definedBy("dev.praetor.mesh..")
            .layer("envoy")
            .definedBy("dev.praetor.envoy..")
            .layer("grpc")
            .definedBy(resideInAPackage("dev.praetor.grpc..").and(not(GRPC_TRANSPORT)))
            .layer("transport")
            .definedBy(GRPC_TRANSPORT)
            .layer("check")
            .definedBy("dev.praetor.check..")
            .layer("server")
            .definedBy("dev.praetor.server..")
            .layer("consensus")
            .definedBy("dev.praetor.consensus..")
            .layer("gossip")
            .definedBy("dev.praetor.gossip..")
            .layer("rpc")
            .definedBy("dev.praetor.rpc..")
            .layer("protocol")
            .definedBy("dev.praetor.protocol..")
            .layer("state")
            .definedBy("dev.praetor.state..")
            .layer("model")
            .definedBy("dev.praetor.model..")
            .layer("base")
            .definedBy("dev.praetor.base..")
            .layer("client")
            .definedBy("dev.praetor.client..")
            .whereLayer("client")
            .mayNotAccessAnyLayer()
            .whereLayer("base")
            .mayNotAccessAnyLayer()
            .whereLayer("model")
            .mayOnlyAccessLayers("base")
            .whereLayer("state")
            .mayOnlyAccessLayers("model", "base")
            .whereLayer("rpc")
            .mayOnlyAccessLayers("protocol", "model", "base")
            .whereLayer("gossip")
            .mayOnlyAccessLayers("model", "base")
            .whereLayer("consensus")
            .mayOnlyAccessLayers("rpc", "state", "model", "base")
            .whereLayer("server")
            .mayOnlyAccessLayers("check", "consensus", "gossip", "rpc", "protocol", "state", "model", "base")
            .whereLayer("migration")
            .mayOnlyAccessLayers(
                    "server", "transport", "consensus", "gossip", "rpc", "protocol", "state", "model", "base")
            .whereLayer("transport")
            .mayOnlyAccessLayers("rpc", "protocol", "model", "base")
            .whereLayer("check")
            .mayOnlyAccessLayers("transport", "rpc", "protocol", "model", "base")
            .whereLayer("grpc")
            .mayOnlyAccessLayers("transport", "server", "rpc", "protocol", "state", "model", "base")
            .whereLayer("protocol")
            .mayOnlyAccessLayers("model", "base")
            .whereLayer("envoy")
            .mayOnlyAccessLayers("model", "base")
            .whereLayer("mesh")
            .mayOnlyAccessLayers(
                    "envoy", "grpc", "transport", "server", "consensus", "rpc", "protocol", "state", "model", "base")
            .whereLayer("agent")
            .mayOnlyAccessLayers(
                    "migration",
                    "mesh",
                    "envoy",
                    "grpc",
                    "transport",
                    "server",
                    "check",
                    "consensus",
                    "gossip",
                    "rpc",
                    "protocol",
                    "state",
                    "model",
                    "base")
            .whereLayer("cli")
            .mayOnlyAccessLayers(
                    "agent",
                    "migration",
                    "mesh",
                    "envoy",
                    "grpc",
                    "transport",
                    "server",
                    "check",
                    "consensus",
                    "gossip",
                    "rpc",
                    "protocol",
                    "state",
                    "model",
                    "base")
            .whereLayer("embedded")
            .mayOnlyAccessLayers(
                    "cli",
                    "agent",
                    "mesh",
                    "envoy",
                    "grpc",
                    "transport",
                    "server",
                    "check",
                    "consensus",
                    "gossip",
                    "rpc",
                    "state",
                    "model",
                    "base")
            .whereLayer("testing")
            .mayOnlyAccessLayers("client")
            .whereLayer("spring")
            .mayOnlyAccessLayers("client");

    @ArchTest
    static final ArchRule starterUsesOnlyTheClientsPublicApi = noClasses()
            .that()
            .resideInAPackage("dev.praetor.spring..")
            .should()
            .dependOnClassesThat(resideInAPackage("dev.praetor.client.*.."))
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule modulesHaveNoCycles = slices().matching("dev.praetor.(*)..")
            .should()
            .beFreeOfCycles()
            // The transport shares this prefix with the services, but is a lower module.
            .ignoreDependency(resideInAPackage("dev.praetor.check.."), GRPC_TRANSPORT);

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("dev.praetor.(**)").should().beFreeOfCycles();
}
