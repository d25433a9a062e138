import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import type { LinkedService } from '../../api/gateways';
import { useLive } from '../../api/live';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { useDatacenter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { PartialResults } from '../catalog/PartialResults';
import { useServiceRows } from '../catalog/useServices';
import { ServiceSummaryRow } from './ServiceSummaryRow';

/** The services behind an ingress or terminating gateway. */
export function LinkedServices({ service }: { service: string }): JSX.Element {
    const { value, error, isFiltered } = useLive<readonly LinkedService[] | null>(
        withQuery(`/v1/internal/ui/gateway-services-nodes/${encodeURIComponent(service)}`, { dc: useDatacenter() }),
    );
    const rowOf = useServiceRows(value?.map(({ Name }) => Name) ?? []);
    if (value === undefined || error) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    return (
        <>
            {isFiltered && <PartialResults what="services" />}
            {value?.length ? (
                <ul class="card mesh-rows" aria-label="Linked services">
                    {value.map((each) => (
                        <ServiceSummaryRow
                            key={each.Name}
                            name={each.Name}
                            row={rowOf(each.Name)}
                            instances={each.InstanceCount}
                            to={pathOf('services', each.Name)}
                        >
                            <code class="push text">
                                <Visible text={each.GatewayConfig?.Addresses?.join(', ') ?? ''} />
                            </code>
                        </ServiceSummaryRow>
                    ))}
                </ul>
            ) : (
                <Empty title="No linked services" reads={[toRead('service')]}>
                    Add services to the gateway’s config entry.
                </Empty>
            )}
        </>
    );
}
