import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { DiffView } from '../../part/code/DiffView';
import { Dialog } from '../../part/dialogs';
import { sizeText, textOf } from '../../text/bytes';
import type { Format } from '../../text/languages';
import { problemText } from './syntaxProblems';
import type { Draft } from './useDraft';
import type { SyntaxCheck } from './useSyntaxCheck';

interface ReviewProps {
    readonly draft: Draft;
    readonly format: Format;
    /** Its result may arrive after the dialog has opened. */
    readonly syntax: SyntaxCheck;
    readonly isLocked: boolean;
    readonly isSaving: boolean;
    readonly onSave: (staysHere: boolean) => void;
    readonly onSaveInvalid: () => void;
    readonly onClose: () => void;
}

/** Previews the changes before saving. */
export function Review(props: ReviewProps): JSX.Element {
    const { draft, format, syntax, isLocked, isSaving, onSave, onSaveInvalid, onClose } = props;
    const { base, before, bytes } = draft;
    const problem = syntax.isCurrent ? syntax.problem : undefined;
    // The draft cannot change while this dialog is open.
    // biome-ignore lint/correctness/useExhaustiveDependencies: see above
    const after = useMemo(bytes, []);
    const [old, next] = useMemo(() => [textOf(before.original), textOf(after)], [before, after]);
    const oldFlags = String(base?.Flags ?? 0);
    const back = useRef<HTMLButtonElement>(null);
    useLayoutEffect(() => {
        if (problem) {
            back.current?.focus();
        }
    }, [problem]);
    return (
        <Dialog title="Review changes" onClose={onClose} wide>
            {isLocked && (
                <p class="partial">This key is locked. Saving replaces its value, and the holder keeps the lock.</p>
            )}
            {draft.flags !== oldFlags && (
                <p>
                    Flags change from {oldFlags} to {draft.flags}
                </p>
            )}
            {old === undefined || next === undefined ? (
                <p>
                    The stored value ({sizeText(before.original.length)}) will be replaced with {sizeText(after.length)}
                    .
                </p>
            ) : old === next ? (
                <p>The value is unchanged.</p>
            ) : (
                <div class="review card">
                    <DiffView before={old} after={next} format={format} names={['Stored', 'Yours']} />
                </div>
            )}
            {problem && (
                <p class="review-error text" role="alert">
                    {problemText(problem)}
                </p>
            )}
            {syntax.hasFailed && !problem && (
                <p class="partial" role="alert">
                    The agent could not check the syntax of this value.
                </p>
            )}
            <footer class="row dialog-foot">
                {problem ? (
                    <>
                        <button type="button" class="button danger" disabled={isSaving} onClick={onSaveInvalid}>
                            Save invalid {problem.format}
                        </button>
                        <button ref={back} type="button" class="button main" data-focus onClick={onClose}>
                            Back to editing
                        </button>
                    </>
                ) : (
                    <>
                        <button type="button" class="button" disabled={isSaving} onClick={() => onSave(true)}>
                            Save and keep editing <kbd>Ctrl</kbd> <kbd>S</kbd>
                        </button>
                        <button
                            type="button"
                            class="button main"
                            data-focus
                            disabled={isSaving}
                            onClick={() => onSave(false)}
                        >
                            Save
                        </button>
                    </>
                )}
            </footer>
        </Dialog>
    );
}
