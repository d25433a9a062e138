import type { JSX } from 'preact';
import { useCallback } from 'preact/hooks';
import type { HistoryRecord } from '../../api/history';
import { Choice } from '../../part/Search';
import { useParameter } from '../../route/router';
import { toRead, toReadInstances } from '../../session/permissions';
import { isAgentless } from '../../text/agentless';
import { instanceOf } from './describe';
import { HistoryList, RepeatsChoice } from './HistoryList';

/** The History tabs. */

export function KeyHistory({ name }: { name: string }): JSX.Element {
    return <HistoryList selection={{ kind: 'key', name }} reads={[toRead('key', name)]} listsRepeats />;
}

/** The root cannot be rolled back as a whole, just as it cannot be deleted. */
export function FolderHistory({ folder }: { folder: string }): JSX.Element {
    return (
        <>
            <div class="row no-print">
                <RepeatsChoice />
            </div>
            <HistoryList
                selection={{ kind: 'key,trial', prefix: folder || undefined }}
                reads={[toRead('key', folder)]}
                folder={folder}
            />
        </>
    );
}

const CONFIG_KINDS = ['defaults', 'intentions', 'resolver', 'router', 'splitter'].map((name) => `service-${name}`);

const SERVICE_KINDS = [
    ['', 'Instances and health'],
    ['service,maintenance', 'Instances'],
    ['check', 'Health transitions'],
    ...CONFIG_KINDS.map((kind) => [kind, `Config entry: ${kind}`] as const),
] as const;

export function ServiceHistory({ service }: { service: string }): JSX.Element {
    const [kind] = useParameter('kind');
    const selection = CONFIG_KINDS.includes(kind)
        ? { kind: 'config', name: `${kind}/${service}` }
        : { kind: kind || 'service,check,trial', name: service };
    return (
        <>
            <Choices options={SERVICE_KINDS} />
            <HistoryList selection={selection} reads={toReadInstances(service)} />
        </>
    );
}

/** Includes the node's own checks, which also decide whether the instance gets traffic. */
export function InstanceHistory({ service, node, id }: { service: string; node: string; id: string }): JSX.Element {
    const only = useCallback(
        (record: HistoryRecord) => record.Name === '' || (record.Name === service && instanceOf(record) === id),
        [service, id],
    );
    return (
        <>
            <div class="row no-print">
                <RepeatsChoice />
            </div>
            <HistoryList
                // The agentless node has no checks of its own, but may have thousands of instances.
                selection={{ kind: 'service,check', node, name: isAgentless(node) ? service : undefined }}
                reads={toReadInstances(service, node)}
                only={only}
            />
        </>
    );
}

const NODE_KINDS = [
    ['', 'Node, instances and health'],
    ['node,service,maintenance', 'Node and instances'],
    ['check', 'Health transitions'],
] as const;

export function NodeHistory({ node }: { node: string }): JSX.Element {
    const [kind] = useParameter('kind');
    return (
        <>
            <Choices options={NODE_KINDS} />
            <HistoryList
                selection={{ kind: kind || 'node,service,check,trial', node }}
                reads={[toRead('node', node)]}
            />
        </>
    );
}

function Choices({ options }: { options: readonly (readonly [string, string])[] }): JSX.Element {
    return (
        <div class="row no-print">
            <Choice name="Kind" parameter="kind" options={options} />
            <RepeatsChoice />
        </div>
    );
}
