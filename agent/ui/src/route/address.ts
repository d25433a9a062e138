/**
 * Builds and parses page URLs under the content path. They match Consul's UI, so bookmarks and runbooks keep working.
 * Pure.
 */

/** A parsed page URL. */
export interface Place {
    /** The datacenter and the decoded path segments after it. A trailing slash yields an empty last segment. */
    readonly datacenter: string;
    readonly segments: readonly string[];
}

/** The settings page takes the position of the datacenter in the URL. */
const SETTINGS = 'settings';

/** Parses the part of a URL after the content path. */
export function parsePlace(path: string): Place {
    const [datacenter = '', ...segments] = path.split('/').map(decodeSegment);
    if (datacenter === SETTINGS && segments.every((segment) => segment === '')) {
        return { datacenter: '', segments: [SETTINGS] };
    }
    return { datacenter, segments };
}

function decodeSegment(segment: string): string {
    try {
        return decodeURIComponent(segment);
    } catch {
        return segment;
    }
}

/** Joins segments into a path. Each is encoded, so a name with a slash stays one segment. */
export function pathOf(...segments: readonly string[]): string {
    return segments.map(encodeURIComponent).join('/');
}

export type KeyAction = 'folder' | 'edit' | 'create';

export interface KeyPlace {
    readonly action: KeyAction;
    readonly key: string;
}

/** Agents reject paths with invisible characters or with any space other than U+0020. */
export const UNPRINTABLE = /\p{C}|[^\P{Z} ]/u;

/** Browsers remove these segments from a path. */
const LOST_SEGMENT = /(^|\/)(\.{0,2})(\/|$)/;

/** Returns the URL of a folder (with a trailing slash, or empty for the root), a key editor or the new key form. */
export function keyPath({ action, key }: KeyPlace): string {
    const folder = key.endsWith('/') ? key.slice(0, -1) : key;
    const trimmed = action === 'edit' ? key : folder;
    const end = action === 'folder' ? '' : action;
    if (trimmed === '' && key === '') {
        return `kv/${end}`;
    }
    // A key that no path can express goes in the query string.
    if (LOST_SEGMENT.test(trimmed) || UNPRINTABLE.test(key) || (action !== 'edit' && !key.endsWith('/'))) {
        return `kv/${end}?key=${encodeURIComponent(key)}`;
    }
    return `kv/${trimmed.split('/').map(encodeURIComponent).join('/')}/${end}`;
}

/** Returns a key's folder with a trailing slash, or an empty string for the root. */
export function folderOf(key: string): string {
    return key.slice(0, key.lastIndexOf('/') + 1);
}

/** Returns the URL that shows a key's value next to its folder listing. */
export function valuePath(key: string): string {
    const path = keyPath({ action: 'folder', key: folderOf(key) });
    return `${path}${path.includes('?') ? '&' : '?'}selected=${encodeURIComponent(key)}`;
}

export function keyHistoryPath(key: string): string {
    return `${valuePath(key)}&tab=history`;
}

export function folderHistoryPath(folder: string): string {
    const path = keyPath({ action: 'folder', key: folder });
    return `${path}${path.includes('?') ? '&' : '?'}view=history`;
}

/** The inverse of `keyPath`. Takes the segments after `kv` and the `key` parameter. */
export function parseKeyPlace(segments: readonly string[], keyParameter: string | null): KeyPlace {
    const last = segments.at(-1) ?? '';
    const action: KeyAction = last === 'edit' || last === 'create' ? last : 'folder';
    if (keyParameter !== null) {
        return { action, key: keyParameter };
    }
    const names = action === 'folder' && last !== '' ? segments : segments.slice(0, -1);
    const path = names.join('/');
    return { action, key: action === 'edit' || path === '' ? path : `${path}/` };
}

/**
 * Returns the path of the same page in another datacenter. Services, keys and filters carry over. Nodes, instances and
 * ACL objects may exist in only one datacenter, so their list is opened instead.
 */
export function pathInOtherDatacenter(segments: readonly string[], query: string): string {
    const depth = { services: 3, nodes: 1, acls: 2, peers: 1 }[segments[0] ?? ''] ?? segments.length;
    const isSamePage = segments.length <= depth;
    return pathOf(...segments.slice(0, depth)) + (isSamePage && query !== '' ? `?${query}` : '');
}

/** Returns the deepest folder that contains all the keys. */
export function folderAround(keys: readonly string[]): string {
    let folder = folderOf(keys[0] ?? '');
    for (const key of keys) {
        while (!key.startsWith(folder)) {
            folder = folderOf(folder.slice(0, -1));
        }
    }
    return folder;
}
