import type { Version } from '../../api/history';
import { MASK, maskSecrets } from '../../text/secrets';

/** Fields that change with every write, and rules, which get their own diff. */
const OMITTED = new Set(['CreateIndex', 'ModifyIndex', 'Hash', 'Rules']);

/** Checks and routes can carry credentials in HTTP headers. */
const SECRET_HEADER = /authorization|cookie/i;

/** Formats an object as JSON for a diff, or returns an empty string for none. Pure. */
export function versionText(version: Version | null, isMasked: boolean): string {
    if (version === null) {
        return '';
    }
    const shown = Object.fromEntries(Object.entries(version).filter(([name]) => !OMITTED.has(name)));
    return JSON.stringify(isMasked ? mask(shown, '') : shown, null, 2);
}

/** Masks each string by its content and by the names of all fields that contain it. */
function mask(value: unknown, path: string): unknown {
    if (typeof value === 'string') {
        return value !== '' && SECRET_HEADER.test(path) ? MASK : (maskSecrets(path, value) ?? value);
    }
    if (Array.isArray(value)) {
        return value.map((each) => mask(each, path));
    }
    if (typeof value === 'object' && value !== null) {
        return Object.fromEntries(
            Object.entries(value).map(([name, each]) => [name, mask(each, `${path}.${name.replaceAll('/', '.')}`)]),
        );
    }
    return value;
}
