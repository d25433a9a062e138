import type { HistoryRecord } from '../api/history';

/** The permissions that actions need, and how to explain a missing one. Pure. */

/** A check for /v1/internal/acl/authorize. */
export interface Permission {
    readonly resource: string;
    /** `write-prefix` covers all keys with a prefix, and `write-any` at least one name. */
    readonly access: 'read' | 'write' | 'write-prefix' | 'write-any';
    /** The name within the resource. */
    readonly segment: string;
}

/** An action is allowed if the token has one of these permissions, or if the list is empty. */
export type Needs = readonly Permission[];

/** For reading an object, or without a name, all objects of a kind. */
export const toRead = (resource: string, segment = ''): Permission => ({ resource, access: 'read', segment });

/** Servers omit an instance unless the token can read both its service and its node. */
export const toReadInstances = (service = '', node = '') => [toRead('service', service), toRead('node', node)];

export const toWrite = (resource: string, segment = ''): Needs => [{ resource, access: 'write', segment }];

/** For an action whose target the user has yet to name. */
export const toWriteAny = (resource: string): Needs => [{ resource, access: 'write-any', segment: '' }];

export const toWriteFolder = (folder: string): Needs => [{ resource: 'key', access: 'write-prefix', segment: folder }];

const SERVICE_ENTRIES = ['service-defaults', 'service-router', 'service-splitter', 'service-resolver'];

/** For restoring a key or config entry. */
export function toRollBack({ Kind, Name }: Pick<HistoryRecord, 'Kind' | 'Name'>): Needs {
    if (Kind === 'key') {
        return toWrite('key', Name);
    }
    const [kind = ''] = Name.split('/');
    const name = Name.slice(kind.length + 1);
    if (kind === 'service-intentions') {
        return toWrite('intention', name);
    }
    return SERVICE_ENTRIES.includes(kind) ? toWrite('service', name) : toWrite('mesh');
}

function describe({ resource, access, segment }: Permission): string {
    switch (access) {
        case 'write-any':
            return `${resource}:write on at least one ${resource === 'intention' ? 'service' : resource}`;
        case 'write-prefix':
            return `${resource}:write on all keys under “${segment}”`;
        default:
            return `${resource}:${access}${segment === '' ? '' : ` on “${segment}”`}`;
    }
}

/** Says why an action is disabled. */
export function reasonFor(needs: Needs, isLoggedIn: boolean): string {
    const permissions = needs.map(describe).join(' or ');
    return isLoggedIn ? `Your token needs ${permissions}.` : `Log in with a token that has ${permissions}.`;
}
