package dev.praetor.agent.http.handler.agent;

import dev.praetor.base.go.GoAddress;
import dev.praetor.model.filter.Selectors;
import dev.praetor.model.filter.Shapes;
import java.util.ArrayList;
import java.util.List;

/**
 * The fields of {@link MemberView} available to filter expressions. Not generated, because Go's types differ: integers
 * are narrower and an address is a list of bytes.
 */
final class MemberSelectors {

    static final Selectors<MemberView> ALL = Selectors.of(fields -> fields.add("Name", Shapes.TEXT, MemberView::name)
            .add("Addr", Shapes.list(Shapes.UINT8), member -> bytes(member.addr()))
            .add("Port", Shapes.UINT16, MemberView::port)
            .add("Tags", Shapes.map(Shapes.TEXT), MemberView::tags)
            .add("Status", Shapes.INT, MemberView::status)
            .add("ProtocolMin", Shapes.UINT8, MemberView::protocolMin)
            .add("ProtocolMax", Shapes.UINT8, MemberView::protocolMax)
            .add("ProtocolCur", Shapes.UINT8, MemberView::protocolCur)
            .add("DelegateMin", Shapes.UINT8, MemberView::delegateMin)
            .add("DelegateMax", Shapes.UINT8, MemberView::delegateMax)
            .add("DelegateCur", Shapes.UINT8, MemberView::delegateCur));

    private MemberSelectors() {}

    private static List<Integer> bytes(String address) {
        try {
            List<Integer> bytes = new ArrayList<>();
            for (byte each : GoAddress.of(address).getAddress()) {
                bytes.add(each & 0xff);
            }
            return List.copyOf(bytes);
        } catch (IllegalArgumentException notAnAddress) {
            return List.of();
        }
    }
}
