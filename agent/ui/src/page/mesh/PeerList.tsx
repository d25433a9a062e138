import type { JSX } from 'preact';
import { Empty } from '../../part/Problem';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link } from '../../route/router';
import { count } from '../../text/numbers';
import { PeeringActions } from './PeeringActions';
import { PeerStatus, stateHint, usePeerings } from './peerings';

export function PeerList(): JSX.Element {
    const { peers, placeholder } = usePeerings();
    return (
        <>
            <PeeringActions isHidden={placeholder !== undefined} />
            {placeholder ??
                (peers.length === 0 ? (
                    <Empty title="No peers">
                        To connect two clusters, generate a token in one and establish the peering in the other.
                    </Empty>
                ) : (
                    <ul class="card mesh-rows" aria-label="Peers">
                        {peers.map((peer) => (
                            <li key={peer.Name} class="mesh-step">
                                <PeerStatus peer={peer} />
                                <div class="row">
                                    <Link to={pathOf('peers', peer.Name)}>
                                        <Visible text={peer.Name} />
                                    </Link>
                                    <span class="soft">
                                        {stateHint(peer) ||
                                            `${count(peer.StreamStatus.ImportedServices?.length ?? 0)} imported, ${count(peer.StreamStatus.ExportedServices?.length ?? 0)} exported`}
                                    </span>
                                </div>
                            </li>
                        ))}
                    </ul>
                ))}
        </>
    );
}
