import { test as base, expect, type Page } from '@playwright/test';
import { DEFAULT_DENY, fillAccess, ROOT } from '../data/access';
import { fillShop } from '../data/shop';
import { Agent, type AgentOptions } from './Agent';
import { Watch } from './Watch';

interface Fixtures {
    /** Fails the test at its end if a page wrote to the console or sent a request to another host. */
    readonly watch: Watch;
    /** Starts an agent without waiting for it. The agent is stopped when the test ends. */
    readonly launch: (options: AgentOptions) => Promise<Agent>;
    /** An agent with ACLs disabled and the shop data. */
    readonly agent: Agent;
    /** An agent with a default policy of deny and the ACL test data. */
    readonly aclAgent: Agent;
}

/**
 * The base for web UI tests. The browser is monitored throughout each test. Each test has its own agents, so that its
 * result does not depend on the tests that ran before it.
 */
export const test = base.extend<Fixtures>({
    agent: async ({ launch }, use) => {
        const agent = await launch({ node: 'server-1' });
        await agent.ready();
        await fillShop(agent);
        await use(agent);
    },
    aclAgent: async ({ launch }, use) => {
        const agent = await launch({ node: 'server-1', configuration: DEFAULT_DENY, token: ROOT });
        await agent.ready();
        await fillAccess(agent);
        await use(agent);
    },
    launch: async ({ context, watch }, use) => {
        const agents: Agent[] = [];
        await use(async (options) => {
            if (options.flags?.includes('-server')) {
                // A new durable cluster turns reports on shortly after its first election.
                watch.expect(/status of 501 .*(config-reports|candidates)/);
            }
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
export async function logIn(page: Page, secret: string, accessor = ''): Promise<void> {
    const session = { secret, accessor, name: 'Tester', byLogin: false };
    await page.addInitScript((text) => sessionStorage.setItem('praetor-token', text), JSON.stringify(session));
}

/** Logs in through a prompt, by default in the page's content. */
export async function logInAtPrompt(page: Page, secret: string, prompt = page.getByRole('main')): Promise<void> {
    await prompt.getByRole('button', { name: 'Log in' }).first().click();
    await page.getByLabel('Token secret').fill(secret);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog')).toHaveCount(0);
}

export { expect };
