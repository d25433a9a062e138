import type { ComponentType } from 'preact';
import type { Tab } from '../../part/Tabs';
import { IntentionList } from './IntentionList';
import { Proxies } from './Proxies';
import { Routing } from './Routing';
import { Topology } from './Topology';

/** The service mesh tabs of a service's page. */
export const MESH_TABS: readonly (Tab & { readonly component: ComponentType<{ service: string }> })[] = [
    { path: 'topology', name: 'Topology', component: Topology },
    { path: 'intentions', name: 'Intentions', component: IntentionList },
    { path: 'routing', name: 'Routing', component: Routing },
    { path: 'proxies', name: 'Proxies', component: Proxies },
];
