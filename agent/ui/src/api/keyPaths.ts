import { UNPRINTABLE } from '../route/address';

/** Encodes keys in request paths. A key can be any string, but not every string fits in a path. Pure. */

const ROOT = '/v1/kv/';
const DOTS = /^\.{1,2}$/;

/** Returns the path for a key or prefix, or undefined if no URL can express it. */
export function pathOfKey(key: string): string | undefined {
    if (UNPRINTABLE.test(key) || DOTS.test(key)) {
        return undefined;
    }
    // Browsers and agents remove empty and dot segments from a path unless the adjacent slashes are escaped.
    const isLost = key
        .split('/')
        .some((segment, index, all) => (segment === '' && index < all.length - 1) || DOTS.test(segment));
    return ROOT + (isLost ? encodeURIComponent(key) : key.split('/').map(encodeURIComponent).join('/'));
}

/** Returns the path of a prefix of the key that a URL can express. Listing that prefix includes the key. */
export function pathAround(key: string): string {
    return (DOTS.test(key) ? undefined : pathOfKey(key.split(UNPRINTABLE)[0] ?? '')) ?? ROOT;
}

/** Returns a folder's direct children from a list of all keys, as `?keys&separator=/` would. */
export function levelOf(keys: readonly string[], folder: string): readonly string[] {
    const names = new Set<string>();
    for (const key of keys) {
        if (key.startsWith(folder)) {
            const end = key.indexOf('/', folder.length);
            names.add(end < 0 ? key : key.slice(0, end + 1));
        }
    }
    return [...names];
}
