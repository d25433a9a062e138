import type { JSX } from 'preact';
import type { Live } from '../../api/live';
import type { Peering } from '../../api/peering';
import { usePolled } from '../../api/usePolled';
import { Empty, Loading, Problem } from '../../part/Problem';
import { type State, Status } from '../../part/Status';
import { Link, useDatacenter } from '../../route/router';
import { settings } from '../../settings';

/** Polled, because heartbeats and stream failures do not change the index. */
const POLL_SECONDS = 2;

const STATES: Readonly<Record<string, readonly [State, string, string]>> = {
    PENDING: ['unknown', 'Pending', 'Waiting for the other cluster to use the token.'],
    ESTABLISHING: ['unknown', 'Establishing', 'Connecting to the other cluster.'],
    ACTIVE: ['passing', 'Active', ''],
    FAILING: ['critical', 'Failing', 'The connection is down. Imported services may be out of date.'],
    DELETING: ['maintenance', 'Deleting', 'Removing the imported services.'],
    TERMINATED: ['down', 'Terminated', 'The other cluster deleted this peering.'],
};

export function PeerStatus({ peer }: { peer: Peering }): JSX.Element {
    const [health, label] = STATES[peer.State] ?? ['unknown', peer.State];
    return <Status health={health} label={label} />;
}

/** Explains any state other than active. */
export function stateHint(peer: Peering): string {
    return STATES[peer.State]?.[2] ?? '';
}

/** Loads the peerings. Returns a placeholder to show instead while they are unavailable. */
export function usePeerings(): { peers: readonly Peering[]; placeholder?: JSX.Element } {
    // The peering endpoints ignore the dc parameter.
    const isLocal = useDatacenter() === settings.datacenter;
    const { value, error }: Live<readonly Peering[]> = usePolled(isLocal ? '/v1/peerings' : undefined, POLL_SECONDS);
    if (!isLocal) {
        const placeholder = (
            <Empty title="Peers of another datacenter">
                This agent manages only the{' '}
                <Link to="peers" datacenter={settings.datacenter}>
                    peers of {settings.datacenter}
                </Link>
                . Open the UI on an agent in the other datacenter.
            </Empty>
        );
        return { peers: [], placeholder };
    }
    if (error || value === undefined) {
        return { peers: [], placeholder: error ? <Problem error={error} /> : <Loading /> };
    }
    return { peers: value };
}
