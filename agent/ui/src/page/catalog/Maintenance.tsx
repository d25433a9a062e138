import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ApiError, isUnsupported } from '../../api/client';
import { type MaintenanceTarget, setMaintenance } from '../../api/maintenance';
import type { Check, ServiceSummary } from '../../api/records';
import { usePolled } from '../../api/usePolled';
import { Action } from '../../part/Action';
import { Command } from '../../part/Command';
import { Dialog } from '../../part/dialogs';
import { FormError } from '../../part/FormError';
import { notify, notifyError } from '../../part/notices';
import { useSubmit } from '../../part/useSubmit';
import { useDatacenter } from '../../route/router';
import { toWrite } from '../../session/permissions';
import { SERF_HEALTH } from '../../text/checks';
import { maintenanceCommand } from '../../text/commands';
import { maintenanceCheckId } from '../../text/health';
import { visible } from '../../text/visible';
import { type DrainedInstance, leftWithoutPassing } from './lastPassing';
import { filterForNames, servicesPath } from './useServices';

interface MaintenanceProps {
    readonly node: string;
    /** The instance ID, or undefined for the node itself. */
    readonly id?: string;
    /** The instance, or all instances on the node. */
    readonly instances: readonly DrainedInstance[];
    /** Whether ACLs hid some of the node's instances. */
    readonly isFiltered?: boolean | undefined;
    /** Includes the node's checks. */
    readonly checks: readonly Check[] | null;
}

/** A requested change. It is fixed when the dialog opens, so that a concurrent change cannot turn it into the opposite. */
export interface MaintenanceChange {
    readonly target: MaintenanceTarget;
    readonly enable: boolean;
    readonly instances: readonly DrainedInstance[];
    readonly isFiltered: boolean;
}

/** The maintenance switch of a node or instance, with its dialog. */
export function Maintenance(props: MaintenanceProps): JSX.Element {
    const [change, setChange] = useState<MaintenanceChange | undefined>(undefined);
    return (
        <>
            <MaintenanceButton {...props} onClick={setChange} />
            {change && <MaintenanceDialog {...change} onClose={() => setChange(undefined)} />}
        </>
    );
}

interface ButtonProps extends MaintenanceProps {
    readonly isInRow?: boolean;
    readonly onClick: (change: MaintenanceChange) => void;
}

/** The switch without its dialog. A list shows the dialog itself, because a drain may move the row out of view. */
export function MaintenanceButton(props: ButtonProps): JSX.Element {
    const { node, id, instances, isFiltered = false, checks, isInRow = false, onClick } = props;
    const hasAgent = checks?.some((check) => check.CheckID === SERF_HEALTH) ?? false;
    const target = { datacenter: useDatacenter(), node, hasAgent, ...(id !== undefined && { id }) };
    const enable = !checks?.some((check) => check.CheckID === maintenanceCheckId(id));
    const [start, end] = isInRow ? ['Drain', 'End drain'] : ['Start maintenance', 'End maintenance'];
    return (
        <Action
            needs={id === undefined ? toWrite('node', node) : toWrite('service', instances[0]?.service)}
            class={isInRow ? 'button small' : 'button'}
            onClick={() => onClick({ target, enable, instances, isFiltered })}
        >
            {enable ? start : end}
        </Action>
    );
}

interface DialogProps extends MaintenanceChange {
    readonly onClose: () => void;
}

export function MaintenanceDialog({ target, enable, instances, isFiltered, onClose }: DialogProps): JSX.Element {
    const { datacenter, node, id, hasAgent } = target;
    const [reason, setReason] = useState('');
    const { run, error, isBusy } = useSubmit();
    const isOpen = useRef(true);
    const pending = useRef<Promise<string>>(undefined);
    const [note, setNote] = useState('');
    const warning = useDrainWarning(enable ? instances : []);
    const isUnreachable = hasAgent && (isUnsupported(error) || (error instanceof ApiError && error.status === 409));
    const action = enable ? 'Start maintenance' : 'End maintenance';
    const name = visible(id ?? node);
    const subject = id === undefined ? 'the instances on this node' : 'this instance';
    const done = `${enable ? 'Started' : 'Ended'} maintenance for ${name}`;

    const submit = (event: Event) => {
        event.preventDefault();
        void run(async () => {
            pending.current = setMaintenance(target, enable, reason.trim());
            const note = await pending.current.finally(() => {
                pending.current = undefined;
            });
            if (!isOpen.current) {
                return;
            }
            setNote(note);
            if (note === '') {
                notify(`${done}.`);
                onClose();
            }
        });
    };
    // Closing the dialog does not cancel the request, so a notice reports its outcome.
    useLayoutEffect(() => {
        isOpen.current = true;
        return () => {
            isOpen.current = false;
            pending.current?.then(
                (note) => (note === '' ? notify(`${done}.`) : notifyError(`${done}. ${note}`)),
                notifyError,
            );
        };
    }, [done]);

    if (note !== '') {
        return (
            <Dialog title={done} onClose={onClose}>
                <p class="partial text" role="alert">
                    {note}
                </p>
                <footer class="row dialog-foot">
                    <button type="button" class="button" onClick={onClose}>
                        Done
                    </button>
                </footer>
            </Dialog>
        );
    }
    return (
        <Dialog title={`${action} for ${name}`} onClose={onClose}>
            <form class="stack" onSubmit={submit}>
                <p>
                    {enable
                        ? `DNS and queries for healthy instances will omit ${subject} until you end maintenance. No process is stopped.`
                        : `Clients will discover ${subject} again, unless a check fails.`}
                </p>
                {enable && (
                    <label class="field">
                        <span class="name">Reason (optional)</span>
                        <input class="input" value={reason} onInput={(event) => setReason(event.currentTarget.value)} />
                    </label>
                )}
                {warning && (
                    <p class="partial text" role="alert">
                        {warning}
                    </p>
                )}
                {enable && isFiltered && (
                    <p class="partial" role="alert">
                        Your token cannot read some services on this node. They may have no other passing instance.
                    </p>
                )}
                <FormError error={error} />
                {isUnreachable && (
                    <>
                        <p class="text">
                            If the agent is running, you can run this command on node {visible(node)} in {datacenter}:
                        </p>
                        <Command
                            text={maintenanceCommand(
                                String(error).includes('consul maint') ? 'consul' : 'praetor',
                                id,
                                enable,
                                reason.trim(),
                            )}
                        />
                    </>
                )}
                <footer class="row dialog-foot">
                    <span class="soft" role="status">
                        {isBusy ? 'Waiting for the change…' : warning === undefined && 'Checking other instances…'}
                    </span>
                    <button type="button" class="button" onClick={onClose}>
                        {isBusy ? 'Hide' : 'Cancel'}
                    </button>
                    <button
                        type="submit"
                        class={warning ? 'button main danger' : 'button main'}
                        disabled={isBusy || warning === undefined}
                    >
                        {warning ? `${action} anyway` : action}
                    </button>
                </footer>
            </form>
        </Dialog>
    );
}

const POLL_SECONDS = 2;
const NAMED_SERVICES = 10;

/** Returns the warning about draining these instances: empty if there is none, and undefined until that is known. */
function useDrainWarning(instances: readonly DrainedInstance[]): string | undefined {
    const names = [...new Set(instances.map(({ service }) => service))];
    const path = servicesPath(useDatacenter(), filterForNames(names));
    const { value, error } = usePolled<readonly ServiceSummary[]>(names.length > 0 ? path : undefined, POLL_SECONDS);
    if (value === undefined && names.length > 0) {
        return error && `Could not check for other passing instances: ${error.message}`;
    }
    const left = leftWithoutPassing(instances, value ?? []).map(visible);
    const more = left.length > NAMED_SERVICES ? ` and ${left.length - NAMED_SERVICES} more` : '';
    return left.length === 0
        ? ''
        : `This leaves no passing instance of ${left.slice(0, NAMED_SERVICES).join(', ')}${more}.`;
}
