import type { HistoryRecord, Kind, Version } from '../../api/history';
import { seriesKey } from '../../api/repeats';
import { folderHistoryPath, keyHistoryPath, pathOf } from '../../route/address';
import { healthOf, isMaintenance, reasonIn } from '../../text/health';
import { trialOf, trialText } from './trials';

/** Describes history records in words. Pure. */

const LABELS: Readonly<Record<Kind, string>> = {
    key: 'Key',
    node: 'Node',
    service: 'Instance',
    check: 'Health',
    config: 'Config',
    token: 'Token',
    policy: 'Policy',
    role: 'Role',
    'auth-method': 'Auth method',
    'binding-rule': 'Binding rule',
    restore: 'Restore',
    leader: 'Leader',
    trial: 'Trial',
};

/** Whether a record is about maintenance mode. The catalog keeps that as a check, but it is someone's change. */
export const isOfMaintenance = ({ Kind, ID }: HistoryRecord) => Kind === 'check' && isMaintenance(ID);

/** Whether a record is about a check that reports health. */
export const isOfHealth = (record: HistoryRecord) => record.Kind === 'check' && !isMaintenance(record.ID);

export const labelOf = (record: HistoryRecord) =>
    isOfMaintenance(record) ? 'Maintenance' : (LABELS[record.Kind] ?? record.Kind);

/** The ID of the instance that a record of an instance or a check is about. Empty for a node's check. */
export const instanceOf = ({ Kind, ID, Before, After }: HistoryRecord) =>
    Kind === 'service' ? ID : field(After ?? Before, 'ServiceID');

/** Identifies a record. One write has at most one record per object. */
export const keyOf = ({ Index, Kind, Name, Node, ID }: HistoryRecord) => JSON.stringify([Index, Kind, Name, Node, ID]);

/** Identifies a row. A collapsed row stays the same while its series grows. */
export const rowKeyOf = (record: HistoryRecord) =>
    record.Repeats ? seriesKey(record) + record.RepeatsSince : keyOf(record);

/** The health of a check's version. */
export const healthOfVersion = (id: string, version: Version) =>
    healthOf({ CheckID: id, Status: field(version, 'Status'), Output: field(version, 'Output') });

export function field(version: Version | null, name: string): string {
    return String(version?.[name] ?? '');
}

/** The object's name, and the path of its page if it has one. */
export function subjectOf(record: HistoryRecord): { name: string; to?: string | undefined } {
    const { Kind, Name, Node, Op, Before, After } = record;
    if (isOfMaintenance(record) && Name !== '') {
        const id = instanceOf(record);
        return { name: id, to: pathOf('services', Name, 'instances', Node, id, 'history') };
    }
    const version = After ?? Before;
    const page = (list: string, id: string) => (Op === 'delete' || id === '' ? undefined : pathOf('acls', list, id));
    switch (Kind) {
        case 'key':
            return { name: Name, to: keyHistoryPath(Name) };
        case 'trial':
            return { name: Name || '/', to: folderHistoryPath(Name) };
        case 'service':
        case 'check':
            return Name === ''
                ? { name: Node, to: pathOf('nodes', Node, 'history') }
                : { name: Name, to: pathOf('services', Name, 'history') };
        case 'node':
        case 'leader':
            return { name: Name, to: pathOf('nodes', Name, 'history') };
        case 'token':
            return { name: field(version, 'Description') || Name, to: page('tokens', Name) };
        case 'policy':
        case 'role':
            return {
                name: field(version, 'Name') || Name,
                to: page(Kind === 'role' ? 'roles' : 'policies', field(version, 'ID')),
            };
        case 'auth-method':
            return { name: Name, to: page('auth-methods', Name) };
        case 'restore':
            return { name: Name === 'recovery' ? 'The cluster' : 'A snapshot' };
        default:
            return { name: Name };
    }
}

const VERBS = { create: 'created', update: 'updated', delete: 'deleted' } as const;
const CATALOG_VERBS = { create: 'registered', update: 'updated', delete: 'deregistered' } as const;

const MAINTENANCE_VERBS = {
    create: 'drained',
    update: 'updated during maintenance',
    delete: 'taken out of maintenance',
} as const;

/** The diff has the rest of a longer reason. */
const MAX_REASON = 200;

/** Such as "drained by alice". `own` is the user's accessor ID. */
export function maintenanceActionOf(record: HistoryRecord, own: string | undefined): string {
    const token = tokenOf(record, own);
    return MAINTENANCE_VERBS[record.Op] + (token && ` by ${token}`);
}

function reasonOf({ Op, After }: HistoryRecord): string {
    const letters = [...(Op === 'create' ? reasonIn(field(After, 'Notes')) : '')];
    return letters.slice(0, MAX_REASON).join('') + (letters.length > MAX_REASON ? '…' : '');
}

/** What happened to the object. The text follows its name. `own` is the user's accessor ID. */
export function actionOf(record: HistoryRecord, own: string | undefined): string {
    const { Kind, Name, Node, ID, Op, Before, After } = record;
    const trial = trialOf(record);
    if (trial) {
        return trialText(trial);
    }
    if (isOfMaintenance(record)) {
        const reason = reasonOf(record);
        return `${Name === '' ? '' : `on ${Node} `}${maintenanceActionOf(record, own)}${reason && `: ${reason}`}`;
    }
    const instance = instanceOf(record) === Name ? '' : `instance ${instanceOf(record)} `;
    switch (Kind) {
        case 'leader':
            return 'became the leader';
        case 'restore':
            return Name === 'recovery' ? 'was recovered from lost quorum' : 'was restored';
        case 'node':
            return CATALOG_VERBS[Op];
        case 'service':
            return `${instance}${CATALOG_VERBS[Op]} on ${Node}`;
        case 'check': {
            const check = `${instance}check “${field(After ?? Before, 'Name') || ID}”${Name === '' ? '' : ` on ${Node}`}`;
            const isTransition = Op === 'update' && field(Before, 'Status') !== field(After, 'Status');
            return isTransition ? check : `${check} ${CATALOG_VERBS[Op]}`;
        }
        default:
            return VERBS[Op];
    }
}

const CAUSES: Readonly<Record<string, string>> = {
    ttl: 'TTL expired',
    session: 'session ended',
    rollback: 'rollback',
    sync: 'sync',
    cluster: 'cluster',
};

/** An agent writes these with the token that registered the check, whose owner did nothing. */
const CHECK_CAUSES: Readonly<Record<string, string>> = { probe: 'probe', 'check-ttl': 'check TTL expired' };

const ANONYMOUS = '00000000-0000-0000-0000-000000000002';

/** Identifies who made a change. A check's results have no author but their cause. */
export function actorOf({ Author: { Cause, AccessorID, Address, Node } }: HistoryRecord): string {
    return JSON.stringify(Cause in CHECK_CAUSES ? [Cause] : [Cause, AccessorID || [Address, Node]]);
}

function tokenOf({ Author: { AccessorID, Description } }: HistoryRecord, own: string | undefined): string {
    const unnamed = AccessorID && (AccessorID === own ? 'you' : `token ${AccessorID.slice(0, 8)}`);
    return AccessorID === ANONYMOUS ? 'anonymous' : Description || unnamed;
}

/** The cause, token, address and node of a change, as far as they are known. `own` is the user's accessor ID. */
export const authorOf = (record: HistoryRecord, own: string | undefined) => withOrigin(record, tokenOf(record, own));

/** Like `authorOf`, without a token that the record's action already names. */
export const bylineOf = (record: HistoryRecord, own: string | undefined) =>
    isOfMaintenance(record) ? withOrigin(record, '') : authorOf(record, own);

function withOrigin({ Author: { Cause, Address, Node } }: HistoryRecord, token: string): string {
    // A client on the agent's own machine is best described by the node's name.
    const isLocal = /^(127\..*|[0:]+:1|)$/.test(Address);
    const origin = Node ? (isLocal ? `on ${Node}` : `${Address} via ${Node}`) : Address;
    const result = CHECK_CAUSES[Cause];
    return [result ?? CAUSES[Cause], result && token ? `reported as ${token}` : token, origin]
        .filter(Boolean)
        .join(' · ');
}
