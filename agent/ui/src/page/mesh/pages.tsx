import type { ComponentType, JSX } from 'preact';
import { CheckConnection } from './CheckConnection';
import { Gateways } from './Gateways';
import { ImportedService } from './ImportedService';
import { IntentionList } from './IntentionList';
import { IntentionPage, NewIntention } from './IntentionPage';
import { MeshPage } from './MeshPage';
import { PeerList } from './PeerList';
import { PeerPage } from './PeerPage';
import { Proxies } from './Proxies';

const NAMED = new Map<string, ComponentType>([
    [
        '',
        () => (
            <MeshPage tab="intentions">
                <IntentionList />
            </MeshPage>
        ),
    ],
    [
        'check',
        () => (
            <MeshPage tab="intentions/check">
                <CheckConnection />
            </MeshPage>
        ),
    ],
    [
        'proxies',
        () => (
            <MeshPage tab="intentions/proxies">
                <Proxies />
            </MeshPage>
        ),
    ],
    ['create', NewIntention],
]);

/** Returns the service mesh page for a path, or undefined if there is none. */
export function meshPage([section, first = '', second = '', third = '']: readonly string[]): ComponentType | undefined {
    if (section === 'intentions') {
        return (second === '' && NAMED.get(first)) || IntentionPage;
    }
    if (section === 'peers') {
        return first === '' ? PeersTab : second === 'imported-services' && third !== '' ? ImportedService : PeerPage;
    }
    return section === 'gateways' ? GatewaysTab : undefined;
}

function GatewaysTab(): JSX.Element {
    return (
        <MeshPage tab="gateways">
            <Gateways />
        </MeshPage>
    );
}

function PeersTab(): JSX.Element {
    return (
        <MeshPage tab="peers">
            <PeerList />
        </MeshPage>
    );
}
