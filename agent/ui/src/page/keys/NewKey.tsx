import type { JSX } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ApiError } from '../../api/client';
import { changeKey } from '../../api/keyChanges';
import { readKeys } from '../../api/keys';
import { Action } from '../../part/Action';
import { confirm } from '../../part/dialogs';
import { notify, notifyError } from '../../part/notices';
import { Page } from '../../part/Page';
import { useSubmit } from '../../part/useSubmit';
import { useUnsaved } from '../../part/useUnsaved';
import { keyPath, valuePath } from '../../route/address';
import { Link, useDatacenter, useNavigate } from '../../route/router';
import { toWrite, toWriteAny } from '../../session/permissions';
import { toBase64 } from '../../text/bytes';
import { nameError } from '../../text/keyFields';
import { visible } from '../../text/visible';
import { Crumbs } from './Crumbs';
import { DraftEditor, rejectsFlags } from './DraftEditor';
import { isRejection, Rejection } from './Rejection';
import { useDraft } from './useDraft';
import { useFormat } from './useFormat';
import { useSaveKey } from './useSaveKey';
import { useSyntaxCheck } from './useSyntaxCheck';

/** Creates a key in a folder. A name that ends with a slash creates a folder. */
export function NewKey({ folder }: { folder: string }): JSX.Element {
    const datacenter = useDatacenter();
    const go = useNavigate();
    const [name, setName] = useState(folder);
    const draft = useDraft(undefined);
    const [format, chooseFormat] = useFormat(name, draft.text ?? '');
    const syntax = useSyntaxCheck(name, format, draft);
    const [rejection, setRejection] = useState<ApiError | undefined>(undefined);
    const release = useUnsaved(draft.isChanged || name !== folder);
    const isFolder = name.endsWith('/') && name !== folder;
    const reason = nameError(name);
    const hint = useId();
    const field = useRef<HTMLInputElement>(null);
    useLayoutEffect(() => field.current?.focus(), []);

    const create = async () => {
        if (name === '' || name === folder || reason) {
            field.current?.focus();
            return;
        }
        if (!isFolder && rejectsFlags(draft)) {
            return;
        }
        const problem = isFolder ? undefined : await syntax.verify();
        if (problem === 'outdated') {
            return;
        }
        if (
            problem &&
            !(await confirm({
                title: `Invalid ${problem.format}`,
                text: `Line ${problem.line}, column ${problem.column}: ${problem.text}`,
                action: `Save invalid ${problem.format}`,
                danger: true,
            }))
        ) {
            return;
        }
        const content = isFolder ? { value: '', flags: 0 } : { value: toBase64(draft.bytes()), flags: draft.flags };
        const exists = new Error(`${visible(name)} already exists. Open the key to edit it.`);
        setRejection(undefined);
        try {
            // The write would pass for an existing key with the same value.
            if ((await readKeys([name], datacenter)).has(name)) {
                throw exists;
            }
            await changeKey({ write: { key: name, ...content, index: 0 } }, datacenter);
            notify(`Created ${visible(name)}.`);
            release();
            go(isFolder ? keyPath({ action: 'folder', key: name }) : valuePath(name));
        } catch (error) {
            if (isRejection(error)) {
                setRejection(error);
            } else {
                notifyError(error instanceof ApiError && error.status === 409 ? exists : error);
            }
        }
    };
    const submission = useSubmit();
    const save = () => submission.isBusy || void submission.run(create);
    const needs = name === folder ? toWriteAny('key') : toWrite('key', name);
    useSaveKey(needs, save);
    return (
        <Page
            title={isFolder ? 'New folder' : 'New key'}
            above={<Crumbs of={`${folder}x`} />}
            actions={
                <>
                    <Link to={keyPath({ action: 'folder', key: folder })} class="button">
                        Cancel
                    </Link>
                    <Action needs={needs} class="button main" title="Ctrl S" onClick={save}>
                        Create
                    </Action>
                </>
            }
        >
            <label class="field">
                <span class="name">Name</span>
                <input
                    class="input mono"
                    ref={field}
                    spellcheck={false}
                    autocomplete="off"
                    aria-invalid={reason !== undefined}
                    aria-describedby={hint}
                    value={name}
                    onInput={(event) => setName(event.currentTarget.value)}
                />
                <span id={hint} class={reason ? 'hint invalid' : 'hint'} aria-live="polite">
                    {reason ??
                        'Use slashes to separate folders. A name that ends with a slash creates an empty folder.'}
                </span>
            </label>
            {rejection && <Rejection error={rejection} />}
            {isFolder && draft.isChanged && (
                <p class="partial" role="note">
                    A folder is created empty. To store the value that you entered, remove the slash at the end.
                </p>
            )}
            {!isFolder && (
                <DraftEditor draft={draft} format={format} syntax={syntax} onFormat={chooseFormat} takesFocus={false} />
            )}
        </Page>
    );
}
