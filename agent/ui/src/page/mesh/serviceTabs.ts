import type { JSX } from 'preact';
import type { Tab } from '../../part/Tabs';
import { IntentionList } from './IntentionList';
import { LinkedServices } from './LinkedServices';
import { Listeners } from './Listeners';
import { Proxies } from './Proxies';
import { Routing } from './Routing';
import { Topology } from './Topology';

export type ServiceTab = Tab & { readonly component: (props: { service: string; kind: string }) => JSX.Element };

/** The service mesh tabs of a service's page. */
export const MESH_TABS: readonly ServiceTab[] = [
    { path: 'topology', name: 'Topology', component: Topology },
    { path: 'intentions', name: 'Intentions', component: IntentionList },
    { path: 'routing', name: 'Routing', component: Routing },
    { path: 'proxies', name: 'Proxies', component: Proxies },
];

/** The additional tab of each kind of gateway. */
export const GATEWAY_TABS: readonly (ServiceTab & { readonly kind: string })[] = [
    { kind: 'api-gateway', path: 'listeners', name: 'Listeners', component: Listeners },
    { kind: 'ingress-gateway', path: 'upstreams', name: 'Upstreams', component: LinkedServices },
    { kind: 'terminating-gateway', path: 'services', name: 'Linked services', component: LinkedServices },
];
