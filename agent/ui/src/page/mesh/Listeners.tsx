import type { ComponentChildren, JSX } from 'preact';
import { withQuery } from '../../api/client';
import type { ApiGateway, Route } from '../../api/gateways';
import { usePolled } from '../../api/usePolled';
import { Empty, Loading, Problem } from '../../part/Problem';
import { type State, Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { type Binding, bindingOf, listenerProblems, terminatesTls } from './bindings';

const POLL_SECONDS = 5;

const STATES: Readonly<Record<Binding['state'], readonly [State, string]>> = {
    bound: ['passing', 'Bound'],
    partial: ['warning', 'Partly bound'],
    unbound: ['critical', 'Not bound'],
    pending: ['unknown', 'Pending'],
};

/** An API gateway's listeners, and the routes that name it as a parent. */
export function Listeners({ service }: { service: string }): JSX.Element {
    const dc = useDatacenter();
    const gateways = usePolled<readonly ApiGateway[]>(withQuery('/v1/config/api-gateway', { dc }), POLL_SECONDS);
    const http = usePolled<readonly Route[]>(withQuery('/v1/config/http-route', { dc }), POLL_SECONDS);
    const tcp = usePolled<readonly Route[]>(withQuery('/v1/config/tcp-route', { dc }), POLL_SECONDS);
    const error = gateways.error ?? http.error ?? tcp.error;
    if (error || !gateways.value || !http.value || !tcp.value) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    const gateway = gateways.value.find(({ Name }) => Name === service);
    if (gateway === undefined) {
        return (
            <Empty title="No listeners" reads={[toRead('service', service)]}>
                Define them in an <code>api-gateway</code> config entry with this name.
            </Empty>
        );
    }
    const routes = [...http.value, ...tcp.value].filter(({ Parents }) => Parents?.some(({ Name }) => Name === service));
    return (
        <>
            <Messages texts={listenerProblems(gateway, '')} />
            <ul class="card mesh-rows" aria-label="Listeners">
                {gateway.Listeners?.map(({ Name, Port, Protocol, Hostname, TLS }) => {
                    const problems = listenerProblems(gateway, Name);
                    const status =
                        problems.length > 0 ? (['critical', 'Invalid'] as const) : (['passing', 'Valid'] as const);
                    return (
                        <Row key={Name} status={status} name={Name} problems={problems}>
                            <span class="tag">{Protocol}</span>
                            {terminatesTls(gateway, TLS) && <span class="tag">TLS</span>}
                            <code class="text">
                                <Visible text={`${Hostname || '*'}:${Port}`} />
                            </code>
                        </Row>
                    );
                })}
            </ul>
            <h2>Routes</h2>
            <ul class="card mesh-rows" aria-label="Routes">
                {routes.length === 0 && <li class="soft">No routes</li>}
                {routes.map((route) => (
                    <RouteRow key={`${route.Kind} ${route.Name}`} route={route} gateway={service} />
                ))}
            </ul>
        </>
    );
}

function RouteRow({ route, gateway }: { route: Route; gateway: string }): JSX.Element {
    const { state, problems } = bindingOf(route, gateway);
    const listeners = (route.Parents ?? [])
        .filter(({ Name }) => Name === gateway)
        .map(({ SectionName }) => SectionName || 'all listeners');
    const targets = route.Services ?? route.Rules?.flatMap((rule) => rule.Services ?? []) ?? [];
    const hosts = route.Hostnames?.length ? ` for ${route.Hostnames.join(', ')}` : '';
    return (
        <Row status={STATES[state]} name={route.Name} problems={problems}>
            <span class="tag">{route.Kind}</span>
            <span class="soft text">
                <Visible text={`on ${listeners.join(', ')}${hosts}${targets.length > 0 ? ', to' : ''}`} />
            </span>
            {[...new Set(targets.map(({ Name }) => Name))].map((name) => (
                <Link key={name} to={pathOf('services', name)}>
                    <Visible text={name} />
                </Link>
            ))}
        </Row>
    );
}

interface RowProps {
    readonly status: readonly [State, string];
    readonly name: string;
    readonly problems: readonly string[];
    readonly children: ComponentChildren;
}

function Row({ status: [health, label], name, problems, children }: RowProps): JSX.Element {
    return (
        <li class="mesh-step">
            <Status health={health} label={label} />
            <div>
                <div class="row">
                    <strong class="text">
                        <Visible text={name} />
                    </strong>
                    {children}
                </div>
                <Messages texts={problems} />
            </div>
        </li>
    );
}

function Messages({ texts }: { texts: readonly string[] }): JSX.Element {
    return (
        <>
            {texts.map((text) => (
                <p key={text} class="text">
                    <Visible text={text} />
                </p>
            ))}
        </>
    );
}
