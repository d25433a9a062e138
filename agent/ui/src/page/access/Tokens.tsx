import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { GLOBAL_MANAGEMENT, type Token } from '../../api/acl';
import type { Column } from '../../part/List';
import { Choice } from '../../part/Search';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { useParameter } from '../../route/router';
import { session } from '../../session/token';
import type { Properties } from '../../text/match';
import { clockTime, lengthOf } from '../../text/time';
import { AccessList } from './AccessList';
import { GrantTags } from './GrantTags';
import { grantsOf, grantText } from './grants';
import { compareTokens, loginName, tokenName } from './tokenName';

const compare = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);

const ORDERS = {
    Name: compareTokens,
    CreateTime: (a: Token, b: Token) => compare(a.CreateTime, b.CreateTime) || compareTokens(a, b),
    // Tokens that never expire sort last.
    ExpirationTime: (a: Token, b: Token) =>
        compare(a.ExpirationTime ?? '~', b.ExpirationTime ?? '~') || compareTokens(a, b),
};

const COLUMNS: readonly Column<Token>[] = [
    {
        name: 'Token',
        width: 'minmax(0, 3fr)',
        sort: 'Name',
        cell: (token) => (
            <span class="named">
                <span class="cut">
                    <Visible text={tokenName(token)} />
                </span>
                {token.AccessorID === session()?.accessor && <span class="tag own">you</span>}
            </span>
        ),
    },
    {
        name: 'Permissions',
        width: 'minmax(0, 4fr)',
        onPhone: true,
        cell: (token) => <GrantTags grants={grantsOf(token)} />,
    },
    { name: 'Scope', width: '110px', cell: (token) => (token.Local ? 'Local' : 'Global') },
    { name: 'Expires', width: '90px', sort: 'ExpirationTime', cell: expiry },
    {
        name: 'Created',
        width: '90px',
        sort: 'CreateTime',
        cell: (token) => <span title={clockTime(token.CreateTime)}>{token.CreateTime.slice(0, 10)}</span>,
    },
    { name: 'Accessor', width: '80px', cell: (token) => <code>{token.AccessorID.slice(0, 8)}</code> },
];

function expiry({ ExpirationTime }: Token): JSX.Element {
    return ExpirationTime === undefined ? (
        <span class="soft">Never</span>
    ) : (
        <span title={clockTime(ExpirationTime)}>{lengthOf(Date.parse(ExpirationTime) - Date.now())}</span>
    );
}

function propertiesOf(token: Token): Properties {
    const grants = grantsOf(token);
    const namesOf = (kind: string) => grants.filter((grant) => grant.kind === kind).map((grant) => grant.name);
    return {
        name: [token.Description, loginName(token) ?? ''],
        accessor: [token.AccessorID],
        policy: namesOf('policy'),
        role: namesOf('role'),
        identity: [loginName(token) ?? ''],
        method: token.AuthMethod ? [token.AuthMethod] : [],
        rights: grants.map(grantText),
    };
}

/** Filters by value of the `kind` parameter. */
const KINDS: Readonly<Record<string, (token: Token) => boolean>> = {
    'global-management': (token) => (token.Policies ?? []).some((policy) => policy.ID === GLOBAL_MANAGEMENT),
    login: (token) => Boolean(token.AuthMethod),
    expiring: (token) => token.ExpirationTime !== undefined,
    global: (token) => !token.Local,
    local: (token) => token.Local,
};

const CHOICES = [
    ['', 'All tokens'],
    ['global-management', 'Global management'],
    ['login', 'Created by login'],
    ['expiring', 'Expiring'],
    ['global', 'Global'],
    ['local', 'Local'],
] as const;

const keyOf = (token: Token) => token.AccessorID;
const to = (token: Token) => pathOf('acls', 'tokens', token.AccessorID);

export function Tokens(): JSX.Element {
    const [kind] = useParameter('kind');
    const isWanted = useMemo(() => KINDS[kind] ?? (() => true), [kind]);
    return (
        <AccessList
            tab="tokens"
            path="/v1/acl/tokens"
            create="New token"
            hint="by name, policy:web-keys, role:ops, identity:ada"
            columns={COLUMNS}
            orders={ORDERS}
            keyOf={keyOf}
            to={to}
            propertiesOf={propertiesOf}
            isWanted={isWanted}
            choices={<Choice name="Type" parameter="kind" options={CHOICES} />}
        >
            Users and applications send a token with each request.
        </AccessList>
    );
}
