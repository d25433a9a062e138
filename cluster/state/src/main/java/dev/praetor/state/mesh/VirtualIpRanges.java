package dev.praetor.state.mesh;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.mesh.VirtualIpRange;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.state.settings.SettingsTable;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Picks the addresses of new services from the cluster's ranges. Valid for one command.
 *
 * <p>Consul stores only an <em>offset</em> for each service, and adds it to the start of the range. A new range would
 * then move every service, while applications still hold the old addresses. So a row also stores each address that is
 * not the default for its offset, and keeps it until it is released. The invariant is that no two rows have the same
 * address, however old and new ranges overlap. Every row still has an offset of its own, so Consul can restore it.
 *
 * <p>The ranges are cluster settings.
 */
record VirtualIpRanges(StateReader state, VirtualIpRange ipv4, VirtualIpRange ipv6) {

    /** Until virtual IPs are enabled, only the replay of Consul's log assigns them, and it must follow Consul. */
    static VirtualIpRanges of(StateReader state) {
        StoredSettings stored = VirtualIps.isEnabled(state) ? SettingsTable.stored(state) : null;
        return new VirtualIpRanges(
                state,
                range(stored, VirtualIpRange.IPV4_SETTING, VirtualIpRange.DEFAULT_IPV4),
                range(stored, VirtualIpRange.IPV6_SETTING, VirtualIpRange.DEFAULT_IPV6));
    }

    /** Servers log an invalid value, which can only come from a snapshot or another release. */
    private static VirtualIpRange range(@Nullable StoredSettings stored, String setting, VirtualIpRange fallback) {
        String text = stored == null ? null : SettingsTable.parseString(stored.value(setting));
        try {
            return text == null ? fallback : VirtualIpRange.parse(setting, text);
        } catch (IllegalArgumentException invalid) {
            return fallback;
        }
    }

    /** Returns the value of {@link ServiceVirtualIp#ipv4} for a new row, or null if the range is full. */
    @Nullable
    String pickIpv4(int offset) {
        byte[] held = new KeyBuilder()
                .text(VirtualIpRange.DEFAULT_IPV4.address(offset))
                .number(1)
                .build();
        return ipv4.equals(VirtualIpRange.DEFAULT_IPV4) && !exists(VirtualIpTables.BY_IPV4, held)
                ? ""
                : firstFree(ipv4, VirtualIpTables.BY_IPV4, offset);
    }

    /** Returns the value of {@link ServiceVirtualIp#ipv6} for a new row, or null if the range is full. */
    @Nullable
    String pickIpv6(int offset) {
        return ipv6.equals(VirtualIpRange.DEFAULT_IPV6) ? "" : firstFree(ipv6, VirtualIpTables.BY_IPV6, offset);
    }

    /** Starts at the offset, whose address is usually free. Takes at most one step per row. */
    private @Nullable String firstFree(VirtualIpRange range, Index<ServiceVirtualIp> index, int offset) {
        int capacity = range.capacity();
        for (int step = 0; step < capacity; step++) {
            String address = range.address(1 + Math.floorMod(offset - 1 + step, capacity));
            if (isFree(index, address)) {
                return address;
            }
        }
        return null;
    }

    /**
     * Returns a row with an address that one of its instances carries, if that is a free address of a configured range.
     * Consul's snapshots record such addresses nowhere else.
     */
    ServiceVirtualIp adopt(ServiceVirtualIp row, String tagged) {
        boolean isIpv4 = !GoAddress.isIpv6(tagged);
        VirtualIpRange range = isIpv4 ? ipv4 : ipv6;
        String address = range.member(tagged);
        if (address == null) {
            return row;
        }
        boolean adopts = !range.equals(VirtualIpRange.DEFAULT_IPV4)
                && VirtualIpRange.DEFAULT_IPV6.member(address) == null
                && (isIpv4 ? row.ipv4() : row.ipv6()).isEmpty()
                && isFree(isIpv4 ? VirtualIpTables.BY_IPV4 : VirtualIpTables.BY_IPV6, address);
        return adopts
                ? new ServiceVirtualIp(
                        row.service(),
                        row.offset(),
                        row.manualIps(),
                        isIpv4 ? address : row.ipv4(),
                        isIpv4 ? row.ipv6() : address,
                        row.raftIndex())
                : row;
    }

    /** Returns an error if a configured range lacks an address for one of these new services, or else an empty string. */
    String shortage(List<String> services) {
        int freeIpv4 = countFree(ipv4, VirtualIpTables.BY_IPV4, services.size());
        int free = countFree(ipv6, VirtualIpTables.BY_IPV6, freeIpv4);
        if (free == services.size()) {
            return "";
        }
        String range =
                free < freeIpv4 ? VirtualIpRange.IPV6_SETTING + " " + ipv6 : VirtualIpRange.IPV4_SETTING + " " + ipv4;
        return "cannot allocate any more unique service virtual IPs: " + range + " has no address left for service "
                + GoQuote.quote(services.get(free))
                + "; set a larger range, or remove unused services and their config entries";
    }

    /** Stops counting at the limit. A default range counts as unlimited. */
    private int countFree(VirtualIpRange range, Index<ServiceVirtualIp> index, int limit) {
        if (range.equals(VirtualIpRange.DEFAULT_IPV4) || range.equals(VirtualIpRange.DEFAULT_IPV6)) {
            return limit;
        }
        int free = 0;
        for (int number = range.capacity(); number > 0 && free < limit; number--) {
            if (isFree(index, range.address(number))) {
                free++;
            }
        }
        return free;
    }

    private boolean isFree(Index<ServiceVirtualIp> index, String address) {
        return !exists(index, new KeyBuilder().text(address).build());
    }

    private boolean exists(Index<ServiceVirtualIp> index, byte[] prefix) {
        return state.table(VirtualIpTables.ASSIGNED).rows(index).hasPrefix(prefix);
    }
}
