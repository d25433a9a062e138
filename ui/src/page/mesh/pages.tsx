import type { ComponentType, JSX } from 'preact';
import { NotAvailable } from '../../part/NotAvailable';
import { Page } from '../../part/Page';
import { CheckConnection } from './CheckConnection';
import { IntentionList } from './IntentionList';
import { IntentionPage, NewIntention } from './IntentionPage';
import { MeshPage } from './MeshPage';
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
export function meshPage([section, first = '', second = '']: readonly string[]): ComponentType | undefined {
    if (section === 'intentions') {
        return (second === '' && NAMED.get(first)) || IntentionPage;
    }
    return section === 'peers' ? Peers : undefined;
}

function Peers(): JSX.Element {
    return (
        <Page title="Peers">
            <NotAvailable what="Peers" />
        </Page>
    );
}
