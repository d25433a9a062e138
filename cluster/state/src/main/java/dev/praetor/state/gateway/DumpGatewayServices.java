package dev.praetor.state.gateway;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.model.catalog.ServiceInfo;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;

/** Lists the instances of a gateway's services. A service without instances is listed once. */
public record DumpGatewayServices(String gateway) implements Query<List<ServiceInfo>> {

    @Override
    public Indexed<List<ServiceInfo>> run(StateSnapshot snapshot) {
        @Unsigned long index = GatewayLinks.index(snapshot);
        List<ServiceInfo> dump = new ArrayList<>();
        for (GatewayService link : GatewayLinks.of(snapshot, gateway)) {
            String service = Names.lower(link.service().name());
            List<CheckServiceNode> instances =
                    new ListCheckServiceNodes(service, false).run(snapshot).value();
            instances.forEach(each -> dump.add(new ServiceInfo(each.node(), each.service(), each.checks(), link)));
            if (instances.isEmpty()) {
                dump.add(new ServiceInfo(null, null, null, link));
            }
            index = Math.max(index, Marks.index(snapshot, Scope.LOCAL, MarkKind.HEALTH, service));
        }
        return snapshot.indexed(index, dump);
    }

    @Override
    public Interest interest() {
        return GatewayLinks.INTEREST;
    }

    @Override
    public Interest interestOf(List<ServiceInfo> dump) {
        return GatewayLinks.interestWith(dump.stream().map(ServiceInfo::service));
    }
}
