import type { IconName } from '../part/Icon';

export interface Section {
    readonly path: string;
    readonly name: string;
    readonly icon: IconName;
    /** The key to press after G. */
    readonly key: string;
    /** Other first path segments that belong to the section. */
    readonly includes?: readonly string[];
}

/** The UI's sections, in navigation order. */
export const SECTIONS: readonly Section[] = [
    { path: 'overview', name: 'Overview', icon: 'overview', key: 'o' },
    { path: 'services', name: 'Services', icon: 'services', key: 's' },
    { path: 'nodes', name: 'Nodes', icon: 'nodes', key: 'n' },
    { path: 'kv/', name: 'Keys', icon: 'keys', key: 'k' },
    { path: 'timeline', name: 'Timeline', icon: 'clock', key: 't' },
    { path: 'intentions', name: 'Mesh', icon: 'mesh', key: 'm', includes: ['gateways', 'peers'] },
    { path: 'acls/tokens', name: 'Access', icon: 'access', key: 'a' },
];
