package dev.praetor.envoy.outbound;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The IP addresses under which applications dial a service. Health changes do not affect them. */
record ServiceAddresses(Input.Chain chain) implements Derived<ServiceAddresses.Value> {

    /** An instance that applications dial by its own address. */
    record Direct(String ip, String service, Duration connectTimeout, long createIndex) {}

    /** @param assigned those of the virtual IPs that the servers chose */
    record Value(List<String> virtualIps, List<String> assigned, List<Direct> direct) {}

    @Override
    public Value compute(Reader reader) {
        CompiledDiscoveryChain compiled = reader.get(chain);
        Set<String> virtualIps = new TreeSet<>(Lists.orEmpty(compiled.autoVirtualIps()));
        virtualIps.addAll(Lists.orEmpty(compiled.manualVirtualIps()));
        reader.get(new Input.Instances(chain.service(), chain.datacenter(), ""))
                .forEach(instance -> virtualIps.addAll(instance.virtualIps()));

        List<Direct> direct = new ArrayList<>();
        for (DiscoveryTarget target : Chains.targets(compiled)) {
            if (!target.peer().isEmpty() || !target.datacenter().equals(chain.datacenter())) {
                continue;
            }
            Duration timeout = target.connectTimeout().isPositive()
                    ? target.connectTimeout()
                    : ProxySettings.DEFAULT_CONNECT_TIMEOUT;
            for (Instance instance : reader.get(ServiceUpstream.instances(target))) {
                if (instance.dialedDirectly() || target.transparentProxy().dialedDirectly()) {
                    direct.add(new Direct(instance.lan().address(), target.service(), timeout, instance.createIndex()));
                }
            }
        }
        return new Value(List.copyOf(virtualIps), Lists.orEmpty(compiled.autoVirtualIps()), List.copyOf(direct));
    }
}
