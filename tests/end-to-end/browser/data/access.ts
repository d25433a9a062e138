import { createSign, generateKeyPairSync } from 'node:crypto';
import type { Agent } from '../support/Agent';

/** The secret of the management token. */
export const ROOT = 'aaaaaaaa-0000-4000-8000-000000000001';

/** The secret of a token that can only read services and nodes. */
export const READER = 'aaaaaaaa-0000-4000-8000-000000000002';

/** Agent configuration with ACLs enabled and a default policy of deny. */
export const DEFAULT_DENY = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${ROOT}" agent = "${ROOT}" } }`;

const keys = generateKeyPairSync('rsa', { modulusLength: 2048 });

/** Returns a JWT that the auth method `company` accepts. */
export function jwtFor(person: string): string {
    const part = (object: object) => Buffer.from(JSON.stringify(object)).toString('base64url');
    const now = Math.floor(Date.now() / 1000);
    const text = `${part({ alg: 'RS256', typ: 'JWT' })}.${part({ sub: person, iat: now - 60, exp: now + 3600 })}`;
    return `${text}.${createSign('sha256').update(text).sign(keys.privateKey, 'base64url')}`;
}

const POLICIES = [
    { Name: 'catalog-read', Description: 'Reads services and nodes', Rules: both('read') },
    { Name: 'shop-write', Description: 'Shop configuration', Rules: 'key_prefix "shop/" {\n  policy = "write"\n}\n' },
    { Name: 'unused', Description: '', Rules: 'operator = "read"' },
];

function both(access: string): string {
    return `service_prefix "" {\n  policy = "${access}"\n}\nnode_prefix "" {\n  policy = "${access}"\n}\n`;
}

/** Creates a realistic set of policies, roles and tokens, and an auth method. */
export async function fillAccess(agent: Agent): Promise<void> {
    for (const policy of POLICIES) {
        await agent.put('/v1/acl/policy', policy);
    }
    await agent.put('/v1/acl/role', {
        Name: 'shop-team',
        Policies: [{ Name: 'catalog-read' }, { Name: 'shop-write' }],
    });
    await agent.put('/v1/acl/token', {
        SecretID: READER,
        Description: 'Dashboards',
        Policies: [{ Name: 'catalog-read' }],
    });
    await agent.put('/v1/acl/token', {
        AccessorID: 'bbbbbbbb-0000-4000-8000-000000000001',
        Description: 'Basket',
        Roles: [{ Name: 'shop-team' }],
        ServiceIdentities: [{ ServiceName: 'basket' }],
    });
    await agent.put('/v1/acl/auth-method', {
        Name: 'company',
        Type: 'jwt',
        Description: 'Company single sign-on',
        Config: {
            JWTValidationPubKeys: [keys.publicKey.export({ type: 'spki', format: 'pem' })],
            ClaimMappings: { sub: 'person' },
        },
    });
    await agent.put('/v1/acl/binding-rule', {
        AuthMethod: 'company',
        Description: 'Read access for everyone',
        BindType: 'policy',
        BindName: 'catalog-read',
    });
}

export interface CreatedToken {
    readonly AccessorID: string;
    readonly SecretID: string;
}

/** Creates a token with a new policy, which has the same name. */
export async function createToken(agent: Agent, Name: string, Rules: string): Promise<CreatedToken> {
    await agent.put('/v1/acl/policy', { Name, Rules });
    return JSON.parse(await agent.put('/v1/acl/token', { Description: Name, Policies: [{ Name }] }));
}
