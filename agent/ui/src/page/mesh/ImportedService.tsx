import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { FactRow } from '../../part/FactRow';
import { Page } from '../../part/Page';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useAddress } from '../../route/router';
import { toReadInstances } from '../../session/permissions';
import { count } from '../../text/numbers';
import { InstanceList } from '../catalog/InstanceList';
import { combinedHealth, instanceRow } from '../catalog/instanceRows';
import { stateOf } from '../catalog/serviceState';
import { useInstances } from '../catalog/useInstances';

/** A service that is imported from a peer, with its instances as the peer last reported them. */
export function ImportedService(): JSX.Element {
    const [, peer = '', , name = ''] = useAddress().segments;
    const { value, error } = useInstances(name, { peer });
    const rows = useMemo(() => (value ?? []).map(instanceRow), [value]);
    const healths = rows.map(combinedHealth);
    const passing = healths.filter((health) => health === 'passing').length;
    const peerLink = (
        <Link to={pathOf('peers', peer)}>
            <Visible text={peer} />
        </Link>
    );
    return (
        <Page
            title={name}
            parent={{ to: 'services', name: 'Services' }}
            beside={value && <Status health={error ? 'unknown' : stateOf(healths)} />}
        >
            {error && <Problem error={error} />}
            {value === undefined && !error && <Loading />}
            {value?.length === 0 && (
                <Empty title="No instances" reads={toReadInstances()}>
                    <p>Peer {peerLink} exports no instances of this service.</p>
                </Empty>
            )}
            {rows.length > 0 && (
                <>
                    <FactRow
                        facts={[
                            ['Passing', `${count(passing)} of ${count(rows.length)}`],
                            ['Imported from peer', peerLink],
                        ]}
                    />
                    <InstanceList rows={rows} causes={() => undefined} />
                </>
            )}
        </Page>
    );
}
