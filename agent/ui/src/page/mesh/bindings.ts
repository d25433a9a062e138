/** Interprets the status conditions of API gateways and their routes. Pure. */

import type { ApiGateway, Condition, Entry, ListenerTls, Route } from '../../api/gateways';

export interface Binding {
    readonly state: 'bound' | 'partial' | 'unbound' | 'pending';
    readonly problems: readonly string[];
}

/** Conflicted is the only condition that reports a problem when it is true. */
const isProblem = ({ Type, Status }: Condition) => Status === (Type === 'Conflicted' ? 'True' : 'False');

const messages = (conditions: readonly Condition[]) => [
    ...new Set(conditions.filter(isProblem).map((each) => each.Message)),
];

/** Returns the problems of a listener, or those of the whole gateway if the name is empty. */
export function listenerProblems(gateway: Entry, listener: string): readonly string[] {
    const conditions = gateway.Status?.Conditions ?? [];
    return messages(conditions.filter(({ Resource }) => (Resource?.SectionName ?? '') === listener));
}

/** Returns a route's status on one gateway, ignoring its other parents. */
export function bindingOf(route: Route, gateway: string): Binding {
    const conditions = (route.Status?.Conditions ?? []).filter(
        ({ Resource }) => !Resource?.Name || Resource.Name === gateway,
    );
    const problems = messages(conditions);
    const isBound = conditions.some(({ Type, Status }) => Type === 'Bound' && Status === 'True');
    if (problems.length > 0) {
        return { state: isBound ? 'partial' : 'unbound', problems };
    }
    return { state: isBound ? 'bound' : 'pending', problems };
}

/** Whether a listener terminates TLS, by its own settings or its gateway's, as `ListenerTls.java` decides. */
export function terminatesTls({ TLS: shared }: Pick<ApiGateway, 'TLS'>, own: ListenerTls | undefined): boolean {
    return Boolean(shared?.Enabled || own?.Certificates?.length || own?.SDS?.CertResource || shared?.SDS?.CertResource);
}
