import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import type { Chain, ChainTarget } from '../../api/mesh';
import { usePolled } from '../../api/usePolled';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { describeMatch } from './intentions';

const POLL_SECONDS = 15;

/**
 * A service's discovery chain. Requesting a chain initializes the CA, after which the cluster cannot be downgraded, so
 * the request waits until the service has a proxy or a routing entry.
 */
export function Routing({ service }: { service: string }): JSX.Element {
    const dc = useDatacenter();
    const name = encodeURIComponent(service);
    const entries = (kind: string) => withQuery(`/v1/config/service-${kind}`, { dc });
    const uses = [
        usePolled<readonly { readonly Name?: string }[]>(
            withQuery(`/v1/catalog/connect/${name}`, { dc }),
            POLL_SECONDS,
        ),
        usePolled<readonly { readonly Name?: string }[]>(entries('router'), POLL_SECONDS),
        usePolled<readonly { readonly Name?: string }[]>(entries('splitter'), POLL_SECONDS),
        usePolled<readonly { readonly Name?: string }[]>(entries('resolver'), POLL_SECONDS),
    ];
    // Config entry lists of these kinds cannot be filtered by the servers.
    const isInMesh =
        Boolean(uses[0]?.value?.length) || uses.some((each) => each.value?.some(({ Name }) => Name === service));
    const live = useLive<{ readonly Chain: Chain }>(
        isInMesh ? withQuery(`/v1/discovery-chain/${name}`, { dc }) : undefined,
    );
    const error = live.error ?? uses.find((each) => each.error)?.error;
    if (error) {
        return <Problem error={error} />;
    }
    if (!isInMesh && uses.every((each) => each.value !== undefined)) {
        return (
            <Empty title="No routing" reads={[toRead('service', service)]}>
                This service has no sidecar proxy, router, splitter or resolver.
            </Empty>
        );
    }
    if (live.value === undefined) {
        return <Loading />;
    }
    const chain = live.value.Chain;
    const routes = chain.Nodes[chain.StartNode]?.Routes ?? [{ NextNode: chain.StartNode }];
    return (
        <>
            <p class="soft">
                Protocol: {chain.Protocol}.{routes.length > 1 && ' The first matching route applies.'}
            </p>
            <ol class="card mesh-rows" aria-label="Routes">
                {routes.map((route, index) => (
                    <li key={index} class="mesh-route">
                        <strong>
                            <Visible
                                text={
                                    chain.Protocol === 'tcp'
                                        ? 'All connections'
                                        : describeMatch(route.Definition?.Match?.HTTP)
                                }
                            />
                        </strong>
                        <ul class="stack">
                            {(chain.Nodes[route.NextNode]?.Splits ?? [{ Weight: 100, NextNode: route.NextNode }]).map(
                                ({ Weight = 0, NextNode }, place) => (
                                    <Share key={place} chain={chain} weight={Weight} resolver={NextNode} />
                                ),
                            )}
                        </ul>
                    </li>
                ))}
            </ol>
        </>
    );
}

function Share({ chain, weight, resolver }: { chain: Chain; weight: number; resolver: string }): JSX.Element {
    const { Target = '', Failover } = chain.Nodes[resolver]?.Resolver ?? {};
    return (
        <li class="mesh-share">
            <span>{weight}%</span>
            <meter min={0} max={100} value={weight} aria-label="Share of traffic" />
            <div>
                <TargetName target={chain.Targets[Target]} />
                {Failover?.Targets?.map((id) => (
                    <div key={id}>
                        <span class="soft">Fails over to </span>
                        <TargetName target={chain.Targets[id]} />
                    </div>
                ))}
            </div>
        </li>
    );
}

function TargetName({ target }: { target: ChainTarget | undefined }): JSX.Element | null {
    const dc = useDatacenter();
    if (target === undefined) {
        return null;
    }
    const { Service, ServiceSubset, Datacenter = dc, Peer, Subset } = target;
    const name = <Visible text={Service + (ServiceSubset ? ` (${ServiceSubset})` : '')} />;
    return (
        <span class="row">
            {Peer ? (
                name
            ) : (
                <Link to={pathOf('services', Service)} datacenter={Datacenter}>
                    {name}
                </Link>
            )}
            {(Peer || Datacenter !== dc) && <span class="text">in {Peer ? `peer ${Peer}` : Datacenter}</span>}
            {Subset?.Filter && <code class="soft text">{Subset.Filter}</code>}
        </span>
    );
}
