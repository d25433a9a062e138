import type { JSX } from 'preact';
import type { Peering } from '../../api/peering';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link } from '../../route/router';
import { count, counted } from '../../text/numbers';
import { PeerStatus, stateHint } from '../mesh/peerings';

/** The peerings that are not active, failing ones first, and the number of the others. */
export function Peerings({ peers }: { peers: readonly Peering[] }): JSX.Element {
    const inactive = peers
        .filter(({ State }) => State !== 'ACTIVE')
        .sort((a, b) => Number(b.State === 'FAILING') - Number(a.State === 'FAILING'));
    return (
        <section>
            <h2>Peerings</h2>
            <ul class="overview-list card" aria-label="Peerings">
                {inactive.map((peer) => (
                    <li key={peer.Name}>
                        <div class="row">
                            <PeerStatus peer={peer} />
                            <Link to={pathOf('peers', peer.Name)} class="overview-name cut">
                                <Visible text={peer.Name} />
                            </Link>
                        </div>
                        <p class="soft">{stateHint(peer)}</p>
                    </li>
                ))}
                <li>
                    <Link to="peers">
                        {count(peers.length - inactive.length)} of {counted(peers.length, 'peering')} active
                    </Link>
                </li>
            </ul>
        </section>
    );
}
