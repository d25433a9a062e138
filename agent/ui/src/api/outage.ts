/**
 * What the UI does while a datacenter has no leader.
 *
 * Servers hold an ordinary read for several seconds while they wait for an election, and a read that was forwarded to a
 * frozen leader hangs for much longer. A page that waited for its own errors would therefore report the outage late,
 * and its reads would use up the browser's six connections. So one probe watches the leader of the datacenter on screen
 * (`leaderProbe.ts`) and publishes the result here. When an outage begins or ends, `request` abandons the reads in
 * flight and sends them again: during the outage with `stale`, which any server can respond to.
 *
 * Invariant: a read has `stale` only while an outage is published, and every page then shows the banner. Always reading
 * with `stale` would be simpler, but a page could then miss the user's own write.
 */

export interface Outage {
    /** `no-leader`: a server says that there is none. `no-response`: the leader or all servers are silent. */
    readonly kind: 'no-leader' | 'no-response';
    /** When the responding server last heard from a leader, in milliseconds since the epoch. */
    readonly lastContact?: number | undefined;
}

/** The datacenter that an outage affects. */
export interface Scope {
    readonly datacenter: string;
    /** Whether it is the agent's own, which requests without `dc` go to. */
    readonly isLocal: boolean;
}

let current: { readonly scope: Scope; readonly outage: Outage } | undefined;
const listeners = new Set<() => void>();

export const currentOutage = (): Outage | undefined => current?.outage;

export function publishOutage(scope: Scope, outage: Outage | undefined): void {
    if (outage !== current?.outage) {
        current = outage && { scope, outage };
        for (const listener of [...listeners]) {
            listener();
        }
    }
}

/** Calls the listener after every change. Returns a function that unsubscribes. */
export function onOutageChange(listener: () => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
}

/** These endpoints do not depend on the leader. */
const WITHOUT_LEADER = /^\/v1\/(?:agent\/|status\/|catalog\/datacenters|praetor\/(?:verdict|connect\/proxies))/;
/** Only the leader has this data. */
const LEADER_ONLY = /^\/v1\/(?:peering|operator\/autopilot\/state)/;

/** How to send a read of a path now. */
export function readMode(path: string): 'default' | 'stale' | 'unavailable' {
    if (current === undefined || WITHOUT_LEADER.test(path)) {
        return 'default';
    }
    const dc = new URLSearchParams(path.split('?')[1]).get('dc');
    if (dc ? dc !== current.scope.datacenter : !current.scope.isLocal) {
        return 'default';
    }
    return LEADER_ONLY.test(path) ? 'unavailable' : 'stale';
}
