import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Dialog } from '../../part/dialogs';
import { FormError } from '../../part/FormError';
import { useSubmit } from '../../part/useSubmit';
import { nameError } from '../../text/keyFields';
import { exportedFolderOf, parseExportFile } from '../../text/keyFile';
import type { DesiredKey } from '../../text/keyTransactions';
import { TransferDialog } from './TransferDialog';

/** Imports a file written by the UI's export or by `kv export`. */
export function ImportKeys({ onClose }: { onClose: () => void }): JSX.Element {
    const [file, setFile] = useState<{ name: string; bytes: Uint8Array; folder: string }>();
    // Until the user edits them, both prefixes follow the file, so that its keys keep their names.
    const [typedSource, setSource] = useState<string>();
    const [typedTarget, setTarget] = useState<string>();
    const source = typedSource ?? file?.folder ?? '';
    const target = typedTarget ?? source;
    const [keys, setKeys] = useState<readonly DesiredKey[]>();
    const { run, error, isBusy } = useSubmit();
    if (keys !== undefined) {
        return (
            <TransferDialog
                title={`Import ${file?.name ?? ''}`}
                verbs={['Import', 'Imported']}
                read={async () => ({ keys })}
                onBack={() => setKeys(undefined)}
                onClose={onClose}
                onDone={onClose}
            />
        );
    }
    const load = async (chosen: File | undefined) => {
        setFile(undefined);
        if (chosen) {
            const bytes = new Uint8Array(await chosen.arrayBuffer());
            setFile({ name: chosen.name, bytes, folder: exportedFolderOf(bytes) });
        }
    };
    const next = async (bytes: Uint8Array) => {
        const reason = nameError(target);
        if (reason) {
            throw new Error(`Invalid target prefix. ${reason}`);
        }
        setKeys(parseExportFile(bytes, target, source));
    };
    return (
        <Dialog title="Import keys" onClose={onClose}>
            <form
                class="stack"
                onSubmit={(event) => {
                    event.preventDefault();
                    file && void run(() => next(file.bytes));
                }}
            >
                <label class="field">
                    <span class="name">File</span>
                    <input
                        type="file"
                        data-focus
                        accept=".json,application/json"
                        required={!file}
                        onChange={({ currentTarget }) => void run(() => load(currentTarget.files?.[0]))}
                    />
                    <span class="hint text">
                        {file ? `Loaded ${file.name}.` : 'A JSON file from Export or the “kv export” command.'}
                    </span>
                </label>
                <Prefix name="Exported prefix" value={source} onInput={setSource} hint="Removed from every key." />
                <Prefix
                    name="Target prefix"
                    value={target}
                    onInput={setTarget}
                    hint="Added to every key in its place."
                />
                <FormError error={error} />
                <footer class="row dialog-foot">
                    <button type="submit" class="button main" disabled={isBusy}>
                        Next
                    </button>
                </footer>
            </form>
        </Dialog>
    );
}

interface PrefixProps {
    readonly name: string;
    readonly hint: string;
    readonly value: string;
    readonly onInput: (value: string) => void;
}

function Prefix({ name, hint, value, onInput }: PrefixProps): JSX.Element {
    return (
        <label class="field">
            <span class="name">{name}</span>
            <input
                class="input mono"
                spellcheck={false}
                autocomplete="off"
                value={value}
                onInput={(event) => onInput(event.currentTarget.value)}
            />
            <span class="hint">{hint}</span>
        </label>
    );
}
