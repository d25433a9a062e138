import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type ApiError, read, withQuery } from '../../api/client';
import type { Action, Intention, Permission } from '../../api/mesh';
import { DeleteButton } from '../../part/DeleteButton';
import { EditForm } from '../../part/EditForm';
import { Page } from '../../part/Page';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Segments } from '../../part/Segments';
import { useReplace } from '../../part/useReplace';
import { useAddress, useDatacenter } from '../../route/router';
import { toRead } from '../../session/permissions';
import { TextField } from './fields';
import { ALL, deciding, findIntention, serviceLabel } from './intentions';
import { type Pair, PairFields, trimmed } from './PairFields';
import { NEW_PERMISSION, PermissionFields } from './PermissionFields';
import { useIntentions } from './useIntentions';

/** The editable part of an intention. The permissions are kept while another mode is selected, but not saved. */
interface Draft {
    readonly mode: Action | 'requests';
    readonly permissions: readonly Permission[];
    readonly description: string;
}

const PARENT = { to: 'intentions', name: 'Intentions' };
const MODES = [
    ['allow', 'Allow'],
    ['deny', 'Deny'],
    ['requests', 'Per request'],
] as const;

const draftOf = (intention: Partial<Intention>): Draft => ({
    mode: intention.Action ?? 'requests',
    permissions: intention.Permissions ?? [NEW_PERMISSION],
    description: intention.Description ?? '',
});

const isSame = (a: Draft, b: Draft) => JSON.stringify(a) === JSON.stringify(b);

const endpoint = (dc: string, pair: Pair) =>
    withQuery('/v1/connect/intentions/exact', { dc, source: pair.SourceName, destination: pair.DestinationName });

const titleOf = (pair: Pair) => `${serviceLabel(pair.SourceName)} → ${serviceLabel(pair.DestinationName)}`;

/** Returns a function that writes an intention and returns to the list. */
function useSave(): (pair: Pair, draft: Draft) => Promise<void> {
    const dc = useDatacenter();
    const go = useReplace();
    return async (pair, { mode, permissions, description }) => {
        const rule = mode === 'requests' ? { Permissions: permissions } : { Action: mode };
        await read(endpoint(dc, pair), {
            method: 'PUT',
            body: { SourceType: 'consul', Description: description, ...rule },
        });
        go(PARENT.to);
    };
}

export function NewIntention(): JSX.Element {
    const { query } = useAddress();
    const dc = useDatacenter();
    const save = useSave();
    const [typed, setTyped] = useState<Pair>({
        SourceName: query.get('source') ?? '',
        DestinationName: query.get('destination') ?? '',
    });
    const pair = trimmed(typed);
    const [draft, setDraft] = useState(draftOf({ Action: 'allow' }));
    const create = async () => {
        // The endpoint would silently replace an existing intention.
        const path = withQuery('/v1/connect/intentions/match', { dc, by: 'destination', name: pair.DestinationName });
        const { value } = await read<Record<string, readonly Intention[] | null>>(path);
        if (
            findIntention(
                Object.values(value).flatMap((each) => each ?? []),
                pair.SourceName,
                pair.DestinationName,
            )
        ) {
            throw new Error(`The intention ${titleOf(pair)} already exists. Open it from the list to edit it.`);
        }
        await save(pair, draft);
    };
    return (
        <Page title="New intention" parent={PARENT}>
            <EditForm
                what="intention"
                isChanged={pair.SourceName !== '' && pair.DestinationName !== ''}
                onSave={create}
                isNew
                resource="intention"
                segment={pair.DestinationName}
                isSegmentEntered
            >
                <PairFields value={typed} onChange={setTyped} />
                <p class="soft">
                    Enter {ALL} for all services. A name takes precedence over {ALL}.
                </p>
                <DraftFields value={draft} onChange={setDraft} />
            </EditForm>
        </Page>
    );
}

export function IntentionPage(): JSX.Element {
    const [, first = '', second = ''] = useAddress().segments;
    const { value, error } = useIntentions();
    const found = value && findIntention(value, first, second);
    if (found) {
        return <Editor key={titleOf(found)} intention={found} all={value} error={error} />;
    }
    return (
        <Page title="Intention" parent={PARENT}>
            {error && <Problem error={error} />}
            {!error &&
                (value ? (
                    <Empty title="Intention not found" reads={[toRead('intention', second)]}>
                        It may have been deleted.
                    </Empty>
                ) : (
                    <Loading />
                ))}
        </Page>
    );
}

interface EditorProps {
    readonly intention: Intention;
    readonly all: readonly Intention[];
    readonly error: ApiError | undefined;
}

function Editor({ intention, all, error }: EditorProps): JSX.Element {
    const dc = useDatacenter();
    const save = useSave();
    const stored = draftOf(intention);
    // Intentions with the same destination share an index, so concurrent changes are detected by content.
    const [edit, setEdit] = useState<{ base: Draft; draft: Draft }>();
    const changed = edit && !isSame(edit.base, edit.draft) && !isSame(stored, edit.draft) ? edit : undefined;
    const draft = changed?.draft ?? stored;
    const permission = { resource: 'intention', segment: intention.DestinationName };
    const warning = async () => {
        const next = deciding(
            all.filter((each) => each !== intention),
            intention.SourceName,
            intention.DestinationName,
        );
        return next
            ? `The intention ${titleOf(next)} (${next.Action ?? 'per request'}) will apply instead.`
            : 'These connections will follow a less specific intention, or else the default policy.';
    };
    const manager = intention.Meta?.['external-source'];
    return (
        <Page
            title={titleOf(intention)}
            parent={PARENT}
            actions={
                <DeleteButton
                    what="intention"
                    name={titleOf(intention)}
                    path={endpoint(dc, intention)}
                    back={PARENT.to}
                    warning={warning}
                    {...permission}
                />
            }
        >
            {error && <Problem error={error} />}
            {manager && (
                <p class="partial text">This intention is managed by {manager}, which may overwrite your changes.</p>
            )}
            <EditForm
                what="intention"
                isChanged={changed !== undefined}
                isOutdated={changed !== undefined && !isSame(changed.base, stored)}
                onSave={() => save(intention, draft)}
                onDiscard={() => setEdit(undefined)}
                {...permission}
            >
                <DraftFields
                    value={draft}
                    onChange={(next) => setEdit({ base: changed?.base ?? stored, draft: next })}
                />
            </EditForm>
        </Page>
    );
}

function DraftFields({ value, onChange }: { value: Draft; onChange: (draft: Draft) => void }): JSX.Element {
    return (
        <>
            <div class="row">
                <Segments
                    label="Action"
                    options={MODES}
                    value={value.mode}
                    onChoose={(mode) => onChange({ ...value, mode })}
                />
            </div>
            {value.mode === 'requests' && (
                <PermissionFields
                    value={value.permissions}
                    onChange={(permissions) => onChange({ ...value, permissions })}
                />
            )}
            <TextField
                label="Description"
                value={value.description}
                onChange={(description) => onChange({ ...value, description })}
            />
        </>
    );
}
