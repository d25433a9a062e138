import { expect, it } from 'vitest';
import type { Check, Instance, ServiceSummary } from '../../api/records';
import { maintenanceCheckId } from '../../text/health';
import { combinedHealth, instanceRow, withSidecarChecks } from './instanceRows';
import { serviceRows } from './serviceRows';
import { stateOf } from './serviceState';
import cases from './serviceState.cases.txt?raw';

const IDS: Readonly<Record<string, string>> = { own: 'web', node: '', sidecar: 'proxy' };

function checkOf(text: string, Node: string): Check {
    const [owner = '', result = ''] = text.split(':');
    const ServiceID = IDS[owner] ?? '';
    return {
        Node,
        ServiceID,
        ServiceName: ServiceID,
        CheckID: result === 'drained' ? maintenanceCheckId(ServiceID || undefined) : text,
        Name: text,
        Status: result === 'drained' || result === 'other-role' ? 'critical' : result,
        Output: result === 'other-role' ? 'PostgreSQL db:5432: wrong role: the server is a replica' : '',
        Notes: '',
    } as Check;
}

/** Returns the instances of `web` or of its sidecar, one on each node. */
function instancesOf(ID: string, nodes: readonly string[]): readonly Instance[] {
    const destination = ID === 'proxy' ? { DestinationServiceName: 'web', DestinationServiceID: 'web' } : undefined;
    return nodes.map((checks, index) => {
        const Checks = checks
            .split(' ')
            .map((text) => checkOf(text, `n${index}`))
            .filter((check) => [ID, ''].includes(check.ServiceID));
        const Service = { ID, Service: ID, Port: 80, Proxy: destination };
        return { Node: { Node: `n${index}`, Address: '127.0.0.1' }, Service, Checks } as unknown as Instance;
    });
}

function summaryOf(Name: string, instances: readonly Instance[]): ServiceSummary {
    const Instances = instances.map(({ Node, Service, Checks }) => ({
        Node: Node.Node,
        ID: Service.ID,
        Destination: Service.Proxy?.DestinationServiceName,
        DestinationID: Service.Proxy?.DestinationServiceID,
        Failing: Checks?.filter((check) => check.Status !== 'passing'),
    }));
    return { Name, InstanceCount: instances.length, Instances } as unknown as ServiceSummary;
}

it.each(cases.split('\n').filter((line) => /^\w/.test(line)))('%s', (line) => {
    const [state, ...nodes] = line.split(' | ');
    const [web, proxies] = [instancesOf('web', nodes), instancesOf('proxy', nodes)];
    const summaries = [summaryOf('web', web), summaryOf('proxy', proxies)];
    const healths = withSidecarChecks(web, proxies).map(instanceRow).map(combinedHealth);
    expect(serviceRows(summaries, summaries)[0]?.state, 'in the list of services').toBe(state);
    expect(stateOf(healths), 'on the page of the service').toBe(state);
});
