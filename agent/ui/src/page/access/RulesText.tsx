import type { JSX } from 'preact';
import { CodeView } from '../../part/code/CodeView';

/** A read-only view of rules or configuration. */
export function RulesText({ text, isJson = false }: { text: string; isJson?: boolean }): JSX.Element {
    return (
        <div class="rules-text">
            <CodeView text={text} format={isJson ? 'json' : 'hcl'} />
        </div>
    );
}
