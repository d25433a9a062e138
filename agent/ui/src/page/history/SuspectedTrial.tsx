import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import type { Cause, Causes } from '../../api/explain';
import { HISTORY } from '../../api/history';
import type { Check } from '../../api/records';
import { useHistory } from '../../api/useHistory';
import { useDatacenter } from '../../route/router';
import { keyOf } from './describe';
import './HistoryList.css';
import { RecordRow } from './RecordRow';
import { trialBehind } from './trials';

const POLL_SECONDS = 5;
const TITLE = 'A failure began around the time of this trial';

/** The trial that may explain failing checks. Sends no request while none fail. */
export function SuspectedTrial({ failing, causes }: { failing: readonly Check[]; causes: Causes }): JSX.Element | null {
    const dated = failing.flatMap((check) => causes(check) ?? []).filter(({ Since, ServiceID }) => Since && ServiceID);
    return dated.length === 0 ? null : <Records causes={dated} />;
}

function Records({ causes }: { causes: readonly Cause[] }): JSX.Element | null {
    const { value } = useHistory(
        withQuery(HISTORY, { kind: 'trial,restore', dc: useDatacenter() }),
        true,
        POLL_SECONDS,
    );
    const records = trialBehind(causes, value?.records ?? []);
    return records.length === 0 ? null : (
        <div class="history history-suspect">
            <section aria-label={TITLE}>
                <h2 class="history-day soft">{TITLE}</h2>
                <ol class="card">
                    {records.map((record) => (
                        <RecordRow key={keyOf(record)} record={record} folder={undefined} onRollBack={() => {}} />
                    ))}
                </ol>
            </section>
        </div>
    );
}
