import type { ComponentChildren } from 'preact';
import { withQuery } from '../../api/client';
import { useFetched } from '../../api/useFetched';
import { useNow } from '../../part/useNow';
import { useDatacenter } from '../../route/router';
import { lengthOf, millisecondsOf } from '../../text/time';
import { TimeLeft } from '../keys/TimeLeft';
import type { InstanceRow } from './instanceRows';
import type { Explanation } from './Listing';

/** A new leader restarts leases without changing the catalog, so the lease is reloaded at this interval. */
const RELOAD_SECONDS = 10;

/** Shows the lease of a cluster-owned instance, and counts down while it runs. */
export function Lease({ row: { node, id, health } }: { row: InstanceRow }): ComponentChildren {
    const now = useNow(RELOAD_SECONDS);
    const path = withQuery('/v1/praetor/explain/listing', { dc: useDatacenter(), node, id });
    const found = useFetched<Explanation>(path, `${health} ${now}`);
    if (found === undefined) {
        return '…';
    }
    if (found.Until) {
        return (
            <span>
                Expires in <TimeLeft until={found.Until} />
            </span>
        );
    }
    return found.DeregisterAfter
        ? `${lengthOf(millisecondsOf(found.DeregisterAfter))}, starts when a check fails`
        : 'None';
}
