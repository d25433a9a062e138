import { useLayoutEffect, useState } from 'preact/hooks';
import { settings } from '../settings';
import { probeLeader } from './leaderProbe';
import { currentOutage, type Outage, onOutageChange, publishOutage } from './outage';

/** Watches the leader of the datacenter on screen. Only the frame calls this. */
export function useLeaderProbe(datacenter: string): void {
    // A layout effect runs before the page's reads, which might take all connections.
    useLayoutEffect(() => {
        const scope = { datacenter, isLocal: datacenter === settings.datacenter };
        const end = new AbortController();
        void probeLeader(datacenter, (outage) => publishOutage(scope, outage), end.signal);
        return () => {
            end.abort();
            publishOutage(scope, undefined);
        };
    }, [datacenter]);
}

/** The outage of the datacenter on screen. While there is one, all data is the last known state. */
export function useOutage(): Outage | undefined {
    const [outage, setOutage] = useState(currentOutage);
    useLayoutEffect(() => {
        setOutage(currentOutage());
        return onOutageChange(() => setOutage(currentOutage()));
    }, []);
    return outage;
}
