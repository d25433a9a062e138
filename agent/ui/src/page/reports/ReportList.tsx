import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Report } from '../../api/reports';
import { type State, Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { count } from '../../text/numbers';
import { LABELS, type Outcome, type ReportRow, summaryOf } from './outcomes';
import './ReportList.css';

interface ReportListProps {
    readonly title: string;
    readonly rows: readonly ReportRow[];
    /** Names a row's instance or prefix. */
    readonly subject: (report: Report) => JSX.Element;
    /** Shown at the right of the heading. */
    readonly action?: ComponentChildren;
    /** Shown below the heading. */
    readonly note?: ComponentChildren;
}

const STATES: Readonly<Record<Outcome, State>> = {
    rejected: 'critical',
    'restart-needed': 'warning',
    canary: 'unknown',
    pending: 'unknown',
    applied: 'passing',
};

/** Further rows appear on request, so that the list does not push the rest of the page out of view. */
const FIRST_ROWS = 4;
const MORE_ROWS = 100;

/** Configuration reports with their reasons, under a summary. */
export function ReportList({ title, rows, subject, action, note }: ReportListProps): JSX.Element {
    const [shown, setShown] = useState(FIRST_ROWS);
    const list = useRef<HTMLUListElement>(null);
    // The button is below the new rows, or gone, so the keyboard continues at the first of them.
    useLayoutEffect(() => {
        if (shown > FIRST_ROWS) {
            list.current?.children[shown - MORE_ROWS]?.querySelector('a')?.focus();
        }
    }, [shown]);
    return (
        <section class={`reports card ${rows[0]?.outcome}`} aria-label={title}>
            <header>
                <p>
                    <strong>{title}</strong>{' '}
                    <span class="soft" aria-live="polite">
                        {summaryOf(rows)}
                    </span>
                </p>
                {action}
            </header>
            {note}
            <ul ref={list}>
                {rows.slice(0, shown).map(({ report, outcome }) => (
                    <li key={JSON.stringify([report.Node, report.ServiceID, report.Prefix])}>
                        <Status health={STATES[outcome]} label={LABELS[outcome]} />
                        <div>
                            {subject(report)}
                            {outcome !== 'pending' && report.Reason !== '' && (
                                <p>
                                    <Visible text={report.Reason} />
                                </p>
                            )}
                        </div>
                    </li>
                ))}
            </ul>
            {rows.length > shown && (
                <button type="button" class="button bare small" onClick={() => setShown(shown + MORE_ROWS)}>
                    Show {count(Math.min(MORE_ROWS, rows.length - shown))} more
                </button>
            )}
        </section>
    );
}
