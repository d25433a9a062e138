package dev.praetor.protocol.auth;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLServiceIdentity;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bouncycastle.crypto.digests.Blake2bDigest;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the mutable fields of a policy, role or token with BLAKE2b-256. It covers the same fields as Consul, so
 * replication between the two transfers only changed objects.
 */
public final class ContentHash {

    private static final int BITS = 256;

    private final Blake2bDigest digest = new Blake2bDigest(BITS);

    private ContentHash() {}

    public static ACLPolicy with(ACLPolicy policy) {
        ContentHash hash = new ContentHash()
                .add(policy.name())
                .add(policy.description())
                .add(policy.rules())
                .addAll(policy.datacenters());
        return ACLPolicyBuilder.from(policy).hash(hash.finish()).build();
    }

    public static ACLRole with(ACLRole role) {
        ContentHash hash = new ContentHash()
                .add(role.name())
                .add(role.description())
                .addLinks(role.policies())
                .addIdentities(role.serviceIdentities(), role.nodeIdentities(), role.templatedPolicies());
        return ACLRoleBuilder.from(role).hash(hash.finish()).build();
    }

    public static ACLToken with(ACLToken token) {
        ContentHash hash = new ContentHash()
                .add(token.name().isEmpty() ? "" : token.name() + "\0")
                .add(token.description())
                .add(token.local() ? "local" : "global")
                .addLinks(token.policies())
                .addLinks(token.roles())
                .addIdentities(token.serviceIdentities(), token.nodeIdentities(), token.templatedPolicies());
        return ACLTokenBuilder.from(token).hash(hash.finish()).build();
    }

    private ContentHash add(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        digest.update(bytes, 0, bytes.length);
        return this;
    }

    private ContentHash addAll(@Nullable List<String> strings) {
        if (strings != null) {
            strings.forEach(this::add);
        }
        return this;
    }

    private ContentHash addLinks(@Nullable List<ACLLink> links) {
        if (links != null) {
            links.forEach(link -> add(link.id()));
        }
        return this;
    }

    private ContentHash addIdentities(
            @Nullable List<ACLServiceIdentity> services,
            @Nullable List<ACLNodeIdentity> nodes,
            @Nullable List<ACLTemplatedPolicy> templated) {
        if (services != null) {
            services.forEach(service -> add(service.serviceName()).addAll(service.datacenters()));
        }
        if (nodes != null) {
            nodes.forEach(node -> add(node.nodeName()).add(node.datacenter()));
        }
        if (templated != null) {
            templated.forEach(this::addTemplated);
        }
        return this;
    }

    private void addTemplated(ACLTemplatedPolicy templatedPolicy) {
        add(templatedPolicy.templateId()).add(templatedPolicy.templateName());
        if (templatedPolicy.templateVariables() != null) {
            add(templatedPolicy.templateVariables().name());
        }
        addAll(templatedPolicy.datacenters());
    }

    private Bytes finish() {
        byte[] hash = new byte[BITS / Byte.SIZE];
        digest.doFinal(hash, 0);
        return Bytes.wrap(hash);
    }
}
