import type { JSX } from 'preact';
import { useEffect, useId, useRef } from 'preact/hooks';
import { CodeEditor } from '../../part/code/CodeEditor';
import { goTo } from '../../part/code/goTo';
import { Hex } from '../../part/code/Hex';
import { MAX_HIGHLIGHTED } from '../../part/code/painter';
import { underline } from '../../part/code/underline';
import { Icon } from '../../part/Icon';
import { attempt } from '../../part/notices';
import { sizeText } from '../../text/bytes';
import { contentOf, hasMixedLineEnds } from '../../text/content';
import { findJsonError, formatJson } from '../../text/json';
import { flagsError } from '../../text/keyFields';
import type { Format } from '../../text/languages';
import './DraftEditor.css';
import { FormatChoice } from './FormatChoice';
import { rangeOf } from './syntaxProblems';
import type { Draft } from './useDraft';
import type { SyntaxCheck } from './useSyntaxCheck';

interface DraftEditorProps {
    readonly draft: Draft;
    readonly format: Format;
    readonly syntax: SyntaxCheck;
    readonly onFormat: (format: Format) => void;
    readonly takesFocus?: boolean;
}

/** The value editor with its format selector, flags field and file upload. */
export function DraftEditor({ draft, format, syntax, onFormat, takesFocus = true }: DraftEditorProps): JSX.Element {
    const { text, content, flags, setText, setFlags, setContent } = draft;
    const { problem, isCurrent } = syntax;
    const flagsProblem = flagsError(flags);
    const flagsProblemId = useId();
    const element = useRef<HTMLDivElement>(null);
    useEffect(() => {
        const lines = element.current?.querySelector('.code-lines');
        return lines && problem && isCurrent && text !== undefined && text.length <= MAX_HIGHLIGHTED
            ? underline(lines, text, [rangeOf(text, problem)])
            : undefined;
    }, [text, problem, isCurrent]);
    return (
        <div ref={element} class="draft card">
            <div class="draft-bar row">
                {text !== undefined && <FormatChoice format={format} onChoose={onFormat} />}
                {format === 'json' && text !== undefined && (
                    <button
                        type="button"
                        class="button bare"
                        disabled={problem !== undefined || text.trim() === ''}
                        onClick={() => findJsonError(text) || setText(formatJson(text))}
                    >
                        Format
                    </button>
                )}
                <FileButton onFile={(bytes) => setContent(contentOf(bytes))} />
                <label class="draft-flags row push">
                    Flags
                    <input
                        class="input mono"
                        inputMode="numeric"
                        aria-invalid={flagsProblem !== undefined}
                        aria-describedby={flagsProblem && flagsProblemId}
                        size={Math.min(21, Math.max(5, flags.length + 1))}
                        value={flags}
                        onInput={(event) => setFlags(event.currentTarget.value)}
                    />
                </label>
                {flagsProblem && (
                    <p id={flagsProblemId} class="draft-flags-error" role="alert">
                        {flagsProblem}
                    </p>
                )}
            </div>
            {text === undefined ? (
                <Hex bytes={content.original} />
            ) : (
                <CodeEditor label="Value" text={text} format={format} onChange={setText} autoFocus={takesFocus} />
            )}
            <footer class="draft-foot row soft">
                <span class="draft-status" aria-live="polite">
                    {problem && (
                        <button
                            type="button"
                            class="draft-error text"
                            onClick={() => goTo(problem.line, problem.column)}
                        >
                            Line {problem.line}, column {problem.column}: {problem.text}
                        </button>
                    )}
                </span>
                {text !== undefined && text.length > MAX_HIGHLIGHTED && (
                    <span>Large value: highlighting and line numbers are off.</span>
                )}
                {hasMixedLineEnds(content) && <span>Mixed line endings will be normalized if you edit the value.</span>}
                {content.lineEnd === '\r\n' && <span>Windows line endings</span>}
                {text === undefined && (
                    <span>{sizeText(content.original.length)} of binary data. Upload a file to replace it.</span>
                )}
                {text !== undefined && (
                    <span class="draft-keys push">
                        <kbd>Esc</kbd> <kbd>Tab</kbd> to leave the editor
                    </span>
                )}
            </footer>
        </div>
    );
}

/** Moves the focus to the Flags field if it is invalid. Returns whether it is. */
export function rejectsFlags({ flags }: Draft): boolean {
    const isInvalid = flagsError(flags) !== undefined;
    if (isInvalid) {
        document.querySelector<HTMLElement>('.draft-flags input')?.focus();
    }
    return isInvalid;
}

function FileButton({ onFile }: { onFile: (bytes: Uint8Array<ArrayBuffer>) => void }): JSX.Element {
    return (
        <label class="button bare draft-file">
            <Icon name="upload" size={15} />
            Upload file
            <input
                type="file"
                class="visually-hidden"
                onChange={(event) => {
                    const input = event.currentTarget;
                    const file = input.files?.[0];
                    // Reset the input so that the same file can be selected again.
                    input.value = '';
                    if (file) {
                        void attempt(async () => onFile(new Uint8Array(await file.arrayBuffer())));
                    }
                }}
            />
        </label>
    );
}
