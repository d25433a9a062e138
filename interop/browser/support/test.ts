import { test as base, expect, type Page } from '@playwright/test';
import { DEFAULT_DENY, fillAccess, ROOT } from '../data/access';
import { fillShop } from '../data/shop';
import { Agent, type AgentOptions } from './Agent';
import { Watch } from './Watch';

interface Fixtures {
    /** Fails the test at its end if a page wrote to the console or sent a request to another host. */
    readonly watch: Watch;
    /** Starts another agent without waiting for it. The agent is stopped when the test ends. */
    readonly launch: (options: AgentOptions) => Promise<Agent>;
}

interface Shared {
    /** An agent with ACLs disabled and the shop data. */
    readonly agent: Agent;
    /** An agent with a default policy of deny and the ACL test data. */
    readonly aclAgent: Agent;
}

const START = { scope: 'worker', timeout: 180_000 } as const;

/**
 * The base for web UI tests. The browser is monitored throughout each test. Tests in one worker share agents, so each
 * test must write only to its own names.
 */
export const test = base.extend<Fixtures, Shared>({
    agent: [
        // biome-ignore lint/correctness/noEmptyPattern: Playwright reads fixture dependencies from this pattern
        async ({}, use) => {
            const agent = await Agent.start({ node: 'server-1' });
            await fillShop(agent);
            await use(agent);
            await agent.stop();
        },
        START,
    ],
    aclAgent: [
        // biome-ignore lint/correctness/noEmptyPattern: as above
        async ({}, use) => {
            const agent = await Agent.start({ node: 'server-1', configuration: DEFAULT_DENY, token: ROOT });
            await fillAccess(agent);
            await use(agent);
            await agent.stop();
        },
        START,
    ],
    launch: async ({ context }, use) => {
        const agents: Agent[] = [];
        await use(async (options) => {
            const agent = await Agent.launch(options);
            agents.push(agent);
            return agent;
        });
        // Close the pages first, or they would log connection errors to the console.
        await Promise.all(context.pages().map((page) => page.close()));
        await Promise.all(agents.map((agent) => agent.stop()));
    },
    watch: [
        async ({ context }, use) => {
            const watch = new Watch(context);
            await use(watch);
            expect(watch.violations, 'no console output and no requests to other hosts').toEqual([]);
        },
        { auto: true },
    ],
});

/** Makes the page load already logged in with this secret. */
export async function logIn(page: Page, secret: string): Promise<void> {
    const session = { secret, accessor: '', name: 'Tester', byLogin: false };
    await page.addInitScript((text) => sessionStorage.setItem('praetor-token', text), JSON.stringify(session));
}

export { expect };
