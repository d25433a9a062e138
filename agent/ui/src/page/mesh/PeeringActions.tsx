import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { read } from '../../api/client';
import { Action } from '../../part/Action';
import { Dialog } from '../../part/dialogs';
import { FormError } from '../../part/FormError';
import { notify } from '../../part/notices';
import { useSubmit } from '../../part/useSubmit';
import { toWrite } from '../../session/permissions';
import { Secret } from '../access/Secret';
import { TextField } from './fields';

/** The buttons that create a peering. Hiding them leaves an open dialog, which may hold a new token, in place. */
export function PeeringActions({ isHidden }: { isHidden: boolean }): JSX.Element {
    const [open, setOpen] = useState<'generate' | 'establish' | undefined>(undefined);
    const close = () => setOpen(undefined);
    return (
        <>
            {!isHidden && (
                <div class="row no-print">
                    <Action needs={toWrite('peering')} class="button push" onClick={() => setOpen('establish')}>
                        Establish peering
                    </Action>
                    <Action needs={toWrite('peering')} class="button main" onClick={() => setOpen('generate')}>
                        Generate token
                    </Action>
                </div>
            )}
            {open === 'generate' && <GenerateToken onClose={close} />}
            {open === 'establish' && <Establish onClose={close} />}
        </>
    );
}

function GenerateToken({ onClose }: { onClose: () => void }): JSX.Element {
    const [name, setName] = useState('');
    const [addresses, setAddresses] = useState('');
    const [token, setToken] = useState('');
    const generate = async () => {
        const body = { PeerName: name.trim(), ServerExternalAddresses: addresses.split(/[\s,]+/).filter(Boolean) };
        const { value } = await read<{ readonly PeeringToken: string }>('/v1/peering/token', { method: 'POST', body });
        setToken(value.PeeringToken);
    };
    return (
        <Dialog title="Generate a peering token" onClose={onClose}>
            {token === '' ? (
                <Form action="Generate" onSubmit={generate}>
                    <TextField label="Name for the other cluster" value={name} onChange={setName} required />
                    <TextField
                        label="External server addresses (optional)"
                        placeholder="host:port, host:port"
                        value={addresses}
                        onChange={setAddresses}
                    />
                </Form>
            ) : (
                <>
                    <p>
                        Use this token to establish the peering in the other cluster. It works once and is not shown
                        again. Anyone who has it can become this peer.
                    </p>
                    <div class="mesh-token">
                        <Secret secret={token} />
                    </div>
                    <footer class="row dialog-foot">
                        <button type="button" class="button" onClick={onClose}>
                            Done
                        </button>
                    </footer>
                </>
            )}
        </Dialog>
    );
}

function Establish({ onClose }: { onClose: () => void }): JSX.Element {
    const [name, setName] = useState('');
    const [token, setToken] = useState('');
    const establish = async () => {
        const body = { PeerName: name.trim(), PeeringToken: token.trim() };
        await read('/v1/peering/establish', { method: 'POST', body });
        onClose();
        notify(`Added peer ${body.PeerName}.`);
    };
    return (
        <Dialog title="Establish a peering" onClose={onClose}>
            <Form action="Establish" onSubmit={establish}>
                <TextField label="Name for the other cluster" value={name} onChange={setName} required />
                <label class="field">
                    <span class="name">Token from the other cluster</span>
                    <input
                        class="input"
                        type="password"
                        autocomplete="off"
                        required
                        value={token}
                        onInput={(event) => setToken(event.currentTarget.value)}
                    />
                </label>
            </Form>
        </Dialog>
    );
}

interface FormProps {
    readonly action: string;
    readonly onSubmit: () => Promise<void>;
    readonly children: ComponentChildren;
}

function Form({ action, onSubmit, children }: FormProps): JSX.Element {
    const { run, error, isBusy } = useSubmit();
    return (
        <form
            class="stack"
            onSubmit={(event) => {
                event.preventDefault();
                void run(onSubmit);
            }}
        >
            {children}
            <FormError error={error} />
            <footer class="row dialog-foot">
                <button type="submit" class="button main" disabled={isBusy}>
                    {action}
                </button>
            </footer>
        </form>
    );
}
