import type { Agent } from '../support/Agent';

/** Names crafted to run a script in another user's browser or to impersonate another object. */
export const HOSTILE = {
    // Contains no slash, which would split a key into folders.
    markup: `"><img src=x onerror="window.ran=1"><svg onload="window.ran=1">'&amp;<script>window.ran=1`,
    bidiOverride: 'invoice\u202Egnp.exe',
    control: 'a\u0000b\u0007c\u001B[31md\u0085e\u200Bf\ng\th',
    long: 'W'.repeat(4_000),
} as const;

/** The maximum length of a metadata value. */
const METADATA = 512;

/**
 * Creates a node, service, instance, checks, session, key and token for each hostile string, using it in every field
 * that accepts it.
 */
export async function fillHostile(agent: Agent): Promise<void> {
    for (const text of Object.values(HOSTILE)) {
        const Meta = { text: text.slice(0, METADATA) };
        await agent.put('/v1/catalog/register', {
            Node: text,
            Address: text,
            NodeMeta: Meta,
            TaggedAddresses: { lan: text },
            Service: { ID: text, Service: text, Tags: [text], Address: text, Port: 80, Meta },
            Checks: [
                { CheckID: 'node', Name: text, Status: 'warning', Notes: text, Output: text },
                { CheckID: text, Name: text, Status: 'critical', Notes: text, Output: text, ServiceID: text },
            ],
        });
        const Value = Buffer.from(text).toString('base64');
        await agent.put('/v1/txn', [{ KV: { Verb: 'set', Key: `folder/${text}`, Value } }]);
        await agent.put('/v1/session/create', { Name: text });
        await agent.put('/v1/acl/token', { Description: text, ServiceIdentities: [{ ServiceName: 'web' }] });
    }
    const Description = HOSTILE.markup;
    await agent.put('/v1/acl/policy', {
        Name: 'hostile',
        Description,
        Rules: `# ${HOSTILE.markup}\nkey "${'W'.repeat(500)}" { policy = "read" }`,
    });
    await agent.put('/v1/acl/role', { Name: 'hostile', Description, Policies: [{ Name: 'hostile' }] });
}
