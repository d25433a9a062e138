import { useDatacenter } from '../route/router';
import type { Denial } from '../text/missingRule';
import { withQuery } from './client';
import type { Live } from './LiveRead';
import { usePolled } from './usePolled';

/** The reason for an access decision: /v1/praetor/explain/access. The strings may be absent. */
export interface Explanation {
    readonly Allowed: boolean;
    readonly Reason?: string;
    /** The deciding policy and rule. */
    readonly Policy?: string;
    readonly Rule?: string;
    /** The narrowest rule that would allow the request and revoke nothing. */
    readonly Missing?: string;
}

const POLL_SECONDS = 5;

export const checksOf = (permissions: readonly Denial[]) =>
    permissions.map(({ resource, access, segment }) => ({ Resource: resource, Access: access, Segment: segment }));

/**
 * Follows the servers' decision on each permission.
 *
 * @param accessor the token to check; empty for the current one
 */
export function useExplanations(permissions: readonly Denial[], accessor = ''): Live<readonly Explanation[]> {
    const path = withQuery('/v1/praetor/explain/access', { dc: useDatacenter(), accessor: accessor || undefined });
    return usePolled(permissions.length > 0 ? path : undefined, POLL_SECONDS, checksOf(permissions));
}
