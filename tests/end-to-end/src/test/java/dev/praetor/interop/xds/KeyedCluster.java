package dev.praetor.interop.xds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsException;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.xds.TestMesh.Node;
import dev.praetor.model.wire.JsonWriter;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/** A server whose CA key the test holds, so that it can issue the certificates that a less careful CA would. */
record KeyedCluster(Node node, String trustDomain, String rootPem, SigningKey key) {

    static KeyedCluster start(TestMesh mesh, String datacenter, String defaultPolicy) {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        Node node = mesh.startAgent(
                Executable.path(),
                datacenter,
                "-server",
                "-bootstrap",
                "-datacenter=" + datacenter,
                "-grpc-tls-port=" + mesh.freePort(),
                "-hcl=default_intention_policy = " + json(defaultPolicy),
                "-hcl=connect { ca_config { private_key = " + json(key.pem()) + " } }");
        TestMesh.eventually(() ->
                assertThat(node.agent().get("/v1/connect/ca/roots").body()).contains("RootCert"));
        Map<?, ?> roots = (Map<?, ?>)
                JsonTree.parse(node.agent().get("/v1/connect/ca/roots").body().getBytes(UTF_8));
        Map<?, ?> root = (Map<?, ?>) ((List<?>) roots.get("Roots")).getFirst();
        return new KeyedCluster(node, (String) roots.get("TrustDomain"), (String) root.get("RootCert"), key);
    }

    String serviceId(String name) {
        return "spiffe://" + trustDomain + "/ns/default/dc/dc1/svc/" + name;
    }

    Identity issue(List<String> uris, List<String> dnsNames) throws TlsException {
        SigningKey leafKey = SigningKey.generate(KeySpec.DEFAULT);
        Certificate root = Certificate.parse(rootPem);
        Certificate leaf = Issuer.of(root, key)
                .leaf(
                        leafKey.publicKey(),
                        new SubjectNames(uris, dnsNames, List.of()),
                        new Issuer.Terms(BigInteger.TEN, root.notBefore(), root.notAfter()));
        return Identity.of(leaf.pem().getBytes(UTF_8), leafKey.pem().getBytes(UTF_8));
    }

    static String json(Object tree) {
        JsonWriter writer = new JsonWriter();
        writer.any(tree);
        return new String(writer.toByteArray(), UTF_8);
    }
}
