import { withQuery } from '../../api/client';

const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** The API path of a policy or role, given its ID or name. */
export function objectPath(kind: 'policy' | 'role', id: string, dc: string): string {
    return withQuery(`/v1/acl/${kind}/${UUID.test(id) ? '' : 'name/'}${encodeURIComponent(id)}`, { dc });
}
