import type { ComponentChildren, JSX } from 'preact';
import { Page } from '../../part/Page';
import { Tabs } from '../../part/Tabs';
import './mesh.css';

const TABS = [
    { path: 'intentions', name: 'Intentions' },
    { path: 'intentions/check', name: 'Check connection' },
    { path: 'intentions/proxies', name: 'Proxies' },
    { path: 'gateways', name: 'Gateways' },
    { path: 'peers', name: 'Peers' },
];

export function MeshPage({ tab, children }: { tab: string; children: ComponentChildren }): JSX.Element {
    return (
        <Page title="Service mesh">
            <Tabs base="" tabs={TABS} current={tab} />
            {children}
        </Page>
    );
}
