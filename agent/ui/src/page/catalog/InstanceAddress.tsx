import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import type { ApiGateway } from '../../api/gateways';
import { useOptional } from '../../api/optional';
import { usePolled } from '../../api/usePolled';
import { Copy } from '../../part/Copy';
import { useDatacenter } from '../../route/router';
import { placeOf } from '../../text/place';
import { hasListeners, type InstanceRow } from './instanceRows';

/** The address that clients connect to. For a gateway, this is its first listener, followed by its other ports. */
export function InstanceAddress({ row }: { row: InstanceRow }): JSX.Element {
    const path = withQuery(`/v1/config/${row.kind}`, { dc: useDatacenter() });
    const entries = usePolled<readonly ApiGateway[]>(hasListeners(row.kind) && !row.isImported ? path : undefined, 15);
    const [port, ...others] = new Set(
        useOptional(entries)
            ?.find(({ Name }) => Name === row.service)
            ?.Listeners?.map(({ Port }) => Port),
    );
    const address = placeOf(row.address, port);
    const text = [address, ...others].join(', :');
    return (
        <span class="address">
            <span class="text mono cut" title={text}>
                {text}
            </span>
            <Copy text={address} what="address" />
        </span>
    );
}
