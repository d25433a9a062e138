import { withQuery } from '../../api/client';
import { type Live, useLive } from '../../api/live';
import type { Intention } from '../../api/mesh';
import { useDatacenter } from '../../route/router';

/** Watches all intentions that the token can read, in order of precedence. */
export function useIntentions(): Live<readonly Intention[]> {
    return useLive(withQuery('/v1/connect/intentions', { dc: useDatacenter() }));
}
