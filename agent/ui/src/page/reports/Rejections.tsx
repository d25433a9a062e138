import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Report } from '../../api/reports';
import { count } from '../../text/numbers';
import { visible } from '../../text/visible';
import { rowsOfInstance } from './outcomes';
import { UndoableReports } from './UndoableReports';

/** Each card loads history, so only a few appear at a time. */
const CARDS = 3;

const subjectOf = ({ ServiceName, Prefix }: Report) => JSON.stringify([ServiceName, Prefix]);

/** One card for each service and prefix that has rejections. */
export function Rejections({ reports }: { reports: readonly Report[] }): JSX.Element | null {
    const [shown, setShown] = useState(CARDS);
    const subjects = [...new Map(reports.map((report) => [subjectOf(report), report.ServiceName]))];
    return subjects.length === 0 ? null : (
        <div class="report-cards">
            {subjects.slice(0, shown).map(([subject, service]) => (
                <UndoableReports
                    key={subject}
                    title={`Configuration of ${visible(service)}`}
                    rows={rowsOfInstance(reports.filter((report) => subjectOf(report) === subject))}
                />
            ))}
            {subjects.length > shown && (
                <button type="button" class="button small" onClick={() => setShown(shown + CARDS)}>
                    Show more rejections ({count(subjects.length - shown)})
                </button>
            )}
        </div>
    );
}
