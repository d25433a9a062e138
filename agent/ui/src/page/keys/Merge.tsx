import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { KeyPair } from '../../api/records';
import { Dialog } from '../../part/dialogs';
import { fromBase64, sizeText, toBase64 } from '../../text/bytes';
import { contentOf } from '../../text/content';
import { choiceOf, compareVersions, compareWhole, initialChoices, mergedText, type Part } from '../../text/merge';
import { counted } from '../../text/numbers';
import { MergeParts } from './MergeParts';
import type { Draft, Edits } from './useDraft';

interface MergeProps {
    readonly draft: Draft;
    /** Their newest version. It changes if they write again while the dialog is open. */
    readonly theirs: KeyPair;
    /** Saves the draft, which now holds the merged value. */
    readonly onSave: () => void;
    readonly onClose: () => void;
}

/** Resolves an edit conflict. The user takes one version or picks a side for each change. */
export function Merge({ draft, theirs, onSave, onClose }: MergeProps): JSX.Element {
    const { base, before, content, text, resetTo, rebaseOn } = draft;
    const their = useMemo(() => contentOf(fromBase64(theirs.Value ?? '')), [theirs]);
    const lines = useMemo(
        () =>
            before.text !== undefined && their.text !== undefined && text !== undefined
                ? compareVersions(before.text.split('\n'), their.text.split('\n'), text.split('\n'))
                : undefined,
        [before, their, text],
    );
    const value: readonly Part[] = lines ?? [
        {
            ...compareWhole('value', base?.Value ?? '', theirs.Value ?? '', toBase64(draft.bytes())),
            theirs: [`Their value (${sizeText(their.original.length)})`],
            mine: [`Your value (${sizeText(draft.bytes().length)})`],
        },
    ];
    const flags = compareWhole('flags', String(base?.Flags ?? 0), String(theirs.Flags), draft.flags);
    const parts = [...value, flags];
    const [choices, setChoices] = useState(() => initialChoices(parts));
    const [firstIndex] = useState(theirs.ModifyIndex);
    const choose = (part: Part) => choiceOf(part, choices);
    const conflicts = parts.filter(({ by }) => by === 'both').length;
    const isUndecided = parts.some((part) => choose(part) === undefined);

    const mergedValue = (): Pick<Edits, 'content' | 'text'> => {
        if (lines) {
            // The content decides the line endings.
            return { content: content.lineEnd === before.lineEnd ? their : content, text: mergedText(lines, choose) };
        }
        return value.every((part) => choose(part) === 'theirs') ? { content: their, text: their.text } : draft;
    };
    const merge = () => rebaseOn(theirs, { ...mergedValue(), flags: mergedText([flags], choose) });
    const close = (work: () => void) => () => {
        work();
        onClose();
    };
    return (
        <Dialog title="Edit conflict" onClose={onClose} wide>
            <p>
                {conflicts > 0
                    ? `The versions conflict in ${counted(conflicts, 'place')}. Choose which side to keep.`
                    : 'The changes do not overlap and can be merged.'}{' '}
                Nothing has been saved yet.
            </p>
            {theirs.ModifyIndex !== firstIndex && (
                <p class="partial" role="alert">
                    The key was changed again, and this is its newest version.{' '}
                    {isUndecided ? 'Choose a side for each new conflict.' : 'Review the changes before you merge.'}
                </p>
            )}
            <MergeParts
                parts={value}
                flags={flags}
                choose={choose}
                onChoose={({ id }, choice) => setChoices(new Map(choices).set(id, choice))}
            />
            <footer class="row dialog-foot">
                <button type="button" class="button" onClick={close(() => resetTo(theirs))}>
                    Use theirs
                </button>
                <button type="button" class="button" onClick={close(() => rebaseOn(theirs, draft))}>
                    Keep mine
                </button>
                <button
                    type="button"
                    class={conflicts > 0 ? 'button main' : 'button'}
                    data-focus={conflicts > 0 || undefined}
                    disabled={isUndecided}
                    onClick={close(merge)}
                >
                    Merge and edit
                </button>
                {conflicts === 0 && (
                    <button
                        type="button"
                        class="button main"
                        data-focus
                        onClick={() => {
                            merge();
                            onSave();
                        }}
                    >
                        Merge and save
                    </button>
                )}
            </footer>
        </Dialog>
    );
}
