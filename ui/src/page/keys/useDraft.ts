import { useCallback, useEffect, useState } from 'preact/hooks';
import type { KeyPair } from '../../api/records';
import { notify } from '../../part/notices';
import { fromBase64 } from '../../text/bytes';
import { type Content, contentOf, editedBytes } from '../../text/content';

interface State {
    /** The version that the draft is based on. Undefined for a new key. */
    readonly base: KeyPair | undefined;
    /** The value of the base version. */
    readonly before: Content;
    /** The base value, or the content that replaced it entirely. */
    readonly content: Content;
    /** The edited text. Undefined for binary data. */
    readonly text: string | undefined;
    readonly flags: string;
}

export interface Draft extends State {
    readonly isChanged: boolean;
    /** The version that someone else has written since the draft began. */
    readonly theirs: KeyPair | undefined;
    readonly setText: (text: string) => void;
    readonly setFlags: (flags: string) => void;
    /** Replaces the whole value, for example with an uploaded file. */
    readonly setContent: (content: Content) => void;
    /** Discards the edits and starts from the given version. */
    readonly resetTo: (pair: KeyPair) => void;
    /** Rebases the draft on another version, optionally with new text. */
    readonly rebaseOn: (pair: KeyPair, text: string | undefined) => void;
    /** The value as it would be saved. */
    readonly bytes: () => Uint8Array<ArrayBuffer>;
}

function begin(base: KeyPair | undefined): State {
    const content = contentOf(fromBase64(base?.Value ?? ''));
    return { base, before: content, content, text: content.text, flags: String(base?.Flags ?? 0) };
}

function rebase(old: State, pair: KeyPair, text: string | undefined): State {
    const next = begin(pair);
    const hasOwnFlags = old.flags !== String(old.base?.Flags ?? 0);
    return {
        ...next,
        ...(text === undefined ? { content: old.content, text: old.text } : { text }),
        flags: hasOwnFlags ? old.flags : next.flags,
    };
}

function hasSameValue(a: KeyPair, b: KeyPair): boolean {
    return (a.Value ?? '') === (b.Value ?? '') && String(a.Flags) === String(b.Flags);
}

/** Tracks edits to a value alongside the version that is currently stored. */
export function useDraft(stored: KeyPair | undefined): Draft {
    const [state, setState] = useState(() => begin(stored));
    const { base, before, content, text, flags } = state;
    const isChanged = content !== before || text !== before.text || flags !== String(base?.Flags ?? 0);
    const hasNewVersion = stored !== undefined && base !== undefined && stored.ModifyIndex > base.ModifyIndex;

    useEffect(() => {
        if (!hasNewVersion) {
            return;
        }
        if (hasSameValue(stored, base)) {
            // Only the lock has changed.
            setState((old) => ({ ...old, base: stored }));
        } else if (!isChanged) {
            setState(begin(stored));
            notify('This key was changed by someone else. The editor now shows the new value.');
        }
    }, [stored, base, hasNewVersion, isChanged]);

    const change = useCallback((part: Partial<State>) => setState((old) => ({ ...old, ...part })), []);
    return {
        ...state,
        isChanged,
        theirs: hasNewVersion && isChanged ? stored : undefined,
        setText: useCallback((next) => change({ text: next }), [change]),
        setFlags: useCallback((next) => change({ flags: next }), [change]),
        setContent: useCallback((next) => change({ content: next, text: next.text }), [change]),
        resetTo: useCallback((pair) => setState(begin(pair)), []),
        rebaseOn: useCallback((pair, next) => setState((old) => rebase(old, pair, next)), []),
        bytes: () => editedBytes(content, text),
    };
}
