import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { ApiError } from '../../api/client';
import { isOfSync } from '../../api/history';
import { changeKey } from '../../api/keyChanges';
import { readKeys } from '../../api/keys';
import type { KeyPair } from '../../api/records';
import { useLastChange } from '../../api/useLastChange';
import { Action } from '../../part/Action';
import { notify, notifyError } from '../../part/notices';
import { Page } from '../../part/Page';
import { useUnsaved } from '../../part/useUnsaved';
import { folderOf, valuePath } from '../../route/address';
import { Link, useDatacenter, useNavigate } from '../../route/router';
import { toWrite } from '../../session/permissions';
import { KeyReports } from '../reports/KeyReports';
import { ConcurrentChange } from './ConcurrentChange';
import { Crumbs } from './Crumbs';
import { DraftEditor, rejectsFlags } from './DraftEditor';
import { Lock } from './Lock';
import { Merge } from './Merge';
import { isRejection, Rejection } from './Rejection';
import { Review } from './Review';
import { TimeLeft } from './TimeLeft';
import { useDraft } from './useDraft';
import { useFormat } from './useFormat';
import { useSaveKey } from './useSaveKey';
import { useSyntaxCheck } from './useSyntaxCheck';

interface KeyEditorProps {
    readonly name: string;
    /** The current version of the key, or the last one if it was deleted. */
    readonly stored: KeyPair;
    readonly isDeleted: boolean;
    readonly expires: string | undefined;
}

/** Edits a key's value and flags. Never silently overwrites a concurrent change. */
export function KeyEditor({ name, stored, isDeleted, expires }: KeyEditorProps): JSX.Element {
    const datacenter = useDatacenter();
    const go = useNavigate();
    const draft = useDraft(stored);
    const { base, before, flags, isChanged } = draft;
    const [format, chooseFormat] = useFormat(name, before.text ?? '');
    const syntax = useSyntaxCheck(name, format, draft);
    const lastChange = useLastChange(stored, datacenter);
    const [step, setStep] = useState<'edit' | 'review' | 'merge' | 'merged'>('edit');
    const [isSaving, setSaving] = useState(false);
    const [rejection, setRejection] = useState<ApiError | undefined>(undefined);
    const [hasSaved, setHasSaved] = useState(false);
    const checking = useRef<AbortController | undefined>(undefined);
    const isWriting = useRef(false);
    const release = useUnsaved(isChanged);
    // A new version that arrives while saving is our own write.
    const theirs = isSaving ? undefined : draft.theirs;

    const review = () => {
        if (rejectsFlags(draft)) {
            return;
        }
        if (theirs) {
            setStep('merge');
        } else if (isChanged || isDeleted) {
            void syntax.verify();
            setStep('review');
        } else {
            notify('No changes to save.');
        }
    };
    const write = async (staysHere: boolean) => {
        if (isWriting.current) {
            return;
        }
        isWriting.current = true;
        const value = draft.send();
        const index = isDeleted ? 0 : (base?.ModifyIndex ?? 0);
        setSaving(true);
        setRejection(undefined);
        try {
            await changeKey({ write: { key: name, value, flags, index } }, datacenter);
            // The next save needs the new index. If this read fails, the blocking query brings it.
            const pair = (await readKeys([name], datacenter).catch(() => undefined))?.get(name);
            pair && draft.adopt(pair);
            notify('Saved.');
            setHasSaved(staysHere);
            if (!staysHere) {
                release();
                go(valuePath(name));
            }
        } catch (error) {
            isRejection(error) ? setRejection(error) : notifyError(error);
        }
        isWriting.current = false;
        setSaving(false);
        setStep('edit');
    };
    const save = async (staysHere: boolean) => {
        if (checking.current || isWriting.current) {
            return;
        }
        const attempt = new AbortController();
        checking.current = attempt;
        setSaving(true);
        const obstacle = await syntax.verify();
        if (attempt.signal.aborted) {
            return;
        }
        checking.current = undefined;
        if (obstacle) {
            setSaving(false);
            setStep(obstacle === 'outdated' ? 'edit' : 'review');
        } else {
            await write(staysHere);
        }
    };
    // Closing the dialog cancels a save that is still waiting for the syntax check.
    const closeReview = () => {
        if (checking.current) {
            checking.current.abort();
            checking.current = undefined;
            setSaving(false);
        }
        setStep('edit');
    };
    const needs = toWrite('key', name);
    useSaveKey(needs, () => isSaving || (step === 'review' ? void save(true) : review()));

    // The conflict is gone, for example because the key was deleted. The next one must not open the dialog by itself.
    if (step === 'merge' && !theirs) {
        setStep('edit');
    }
    // “Merge and save” has to wait for the render in which the draft holds the merged text.
    // biome-ignore lint/correctness/useExhaustiveDependencies: runs once on entering the step
    useEffect(() => {
        if (step === 'merged') {
            void save(false);
        }
    }, [step]);
    return (
        <Page
            title={name.slice(folderOf(name).length) || name}
            above={<Crumbs of={name} />}
            actions={
                <>
                    <Link to={valuePath(name)} class="button">
                        Close
                    </Link>
                    <Action needs={needs} class="button main" title="Ctrl S" onClick={review}>
                        Save
                    </Action>
                </>
            }
        >
            {!isSaving && (
                <ConcurrentChange isDeleted={isDeleted} isChanged={theirs !== undefined} onCompare={review} />
            )}
            {stored.Session && !isDeleted && <Lock id={stored.Session} name={name} />}
            {expires && (
                <p class="partial" role="note">
                    This key expires in <TimeLeft until={expires} />. Saving removes its TTL.
                </p>
            )}
            {lastChange && isOfSync(lastChange) && (
                <p class="partial" role="note">
                    This key comes from <code>kv sync</code>. Change its file too, or the next sync will overwrite your
                    edit.
                </p>
            )}
            {hasSaved && !isDeleted && (
                <KeyReports pair={base && base.ModifyIndex > stored.ModifyIndex ? base : stored} />
            )}
            {rejection && <Rejection error={rejection} />}
            <DraftEditor draft={draft} format={format} syntax={syntax} onFormat={chooseFormat} />
            {(step === 'review' || step === 'merged') && (
                <Review
                    draft={draft}
                    format={format}
                    syntax={syntax}
                    isLocked={Boolean(stored.Session) && !isDeleted}
                    isSaving={isSaving}
                    onSave={save}
                    onSaveInvalid={() => void write(false)}
                    onClose={closeReview}
                />
            )}
            {step === 'merge' && theirs && (
                <Merge draft={draft} theirs={theirs} onSave={() => setStep('merged')} onClose={() => setStep('edit')} />
            )}
        </Page>
    );
}
