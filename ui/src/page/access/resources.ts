import { ApiError, read, withQuery } from '../../api/client';
import { escapeName, ruleFor } from '../../text/missingRule';

/** The reason for an access decision. The strings may be empty. */
export interface Explanation {
    readonly Allowed: boolean;
    readonly Reason: string;
    /** The deciding policy and rule. */
    readonly Policy: string;
    readonly Rule: string;
    /** The narrowest rule that would allow the request. */
    readonly Missing: string;
}

export interface Resource {
    readonly id: string;
    readonly name: string;
    /** The label of the name field, such as "Key". Absent for resources without names. */
    readonly named?: string;
    readonly levels: readonly string[];
}

const BOTH = ['read', 'write'];

/** The ACL resource types. */
export const RESOURCES: readonly Resource[] = [
    { id: 'key', name: 'Key', named: 'Key', levels: ['read', 'list', 'write'] },
    { id: 'service', name: 'Service', named: 'Service', levels: BOTH },
    { id: 'node', name: 'Node', named: 'Node', levels: BOTH },
    { id: 'session', name: 'Session', named: 'Node', levels: BOTH },
    { id: 'agent', name: 'Agent', named: 'Node', levels: BOTH },
    { id: 'event', name: 'Event', named: 'Event', levels: BOTH },
    { id: 'query', name: 'Prepared query', named: 'Query', levels: BOTH },
    { id: 'intention', name: 'Intention', named: 'Service', levels: BOTH },
    { id: 'acl', name: 'ACL', levels: BOTH },
    { id: 'operator', name: 'Operator', levels: BOTH },
    { id: 'keyring', name: 'Keyring', levels: BOTH },
    { id: 'mesh', name: 'Service mesh', levels: BOTH },
    { id: 'peering', name: 'Peering', levels: BOTH },
];

interface AccessQuery {
    readonly resource: Resource;
    readonly segment: string;
    /** The token to check. Empty for the current token. */
    readonly accessor: string;
    readonly datacenter: string;
}

/** Checks all access levels of a resource in one request. The results are in the order of the levels. */
export async function explain(query: AccessQuery): Promise<readonly Explanation[]> {
    const { resource, segment, accessor, datacenter } = query;
    const body = resource.levels.map((Access) => ({ Resource: resource.id, Segment: segment, Access }));
    const path = withQuery('/v1/praetor/explain/access', { dc: datacenter, accessor: accessor || undefined });
    try {
        return (await read<readonly Explanation[]>(path, { method: 'POST', body, isRead: true })).value;
    } catch (error) {
        // Consul servers cannot explain a decision. They return only allow or deny, and only for the calling token.
        if (!(error instanceof ApiError && (error.status === 404 || error.status === 501))) {
            throw error;
        }
        if (accessor !== '') {
            throw new Error('These servers can check access only for the token you are logged in with.');
        }
    }
    const response = await read<readonly { readonly Allow: boolean }[]>(
        withQuery('/v1/internal/acl/authorize', { dc: datacenter }),
        { method: 'POST', body, isRead: true },
    );
    return response.value.map(({ Allow }, index) => ({
        Allowed: Allow,
        Reason: '',
        Policy: '',
        Rule: '',
        Missing: Allow
            ? ''
            : ruleFor({ resource: resource.id, access: resource.levels[index] ?? '', name: escapeName(segment) }),
    }));
}
