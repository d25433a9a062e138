import type { Page } from '@playwright/test';
import { DEFAULT_DENY, ROOT } from '../data/access';
import { fillHostile, HOSTILE } from '../data/hostile';
import { Agent } from '../support/Agent';
import { fitsInAllWidths } from '../support/appearance';
import { expect, logIn, test } from '../support/test';

let agent: Agent;

test.describe.configure({ mode: 'default' });

test.beforeAll(async () => {
    agent = await Agent.start({ node: 'server-1', configuration: DEFAULT_DENY, token: ROOT });
    await fillHostile(agent);
});

test.afterAll(() => agent?.stop());

test.beforeEach(({ page }) => logIn(page, ROOT));

/** Opens a page, waits for the text, and checks that no hostile string was executed or parsed as markup. */
async function showsAsText(page: Page, name: string, path: string, text: string): Promise<void> {
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto(`${agent.url}/ui/dc1/${path}`);
    await expect.soft(page.getByRole('main'), name).toContainText(text);
    await expect(page.locator('img[src="x"], svg[onload], body script')).toHaveCount(0);
    expect(await page.evaluate(() => 'ran' in window)).toBe(false);
    await fitsInAllWidths(page, `hostile-${name}`);
}

const LISTS = [
    ['overview', 'overview'],
    ['services', 'services'],
    ['nodes', 'nodes'],
    ['folder', 'kv/folder/'],
    ['sessions', 'nodes/server-1/lock-sessions'],
    ['timeline', 'timeline'],
    ['tokens', 'acls/tokens'],
    ['policies', 'acls/policies'],
    ['roles', 'acls/roles'],
] as const;

test('lists render hostile names as text', async ({ page }) => {
    for (const [name, path] of LISTS) {
        await showsAsText(page, name, path, HOSTILE.markup);
    }
});

for (const kind of ['markup', 'long'] as const) {
    const text = HOSTILE[kind];
    const name = encodeURIComponent(text);
    const pages = [
        ['service', `services/${name}/instances`],
        ['tags', `services/${name}/tags`],
        ['instance', `services/${name}/instances/${name}/${name}/health-checks`],
        ['metadata', `services/${name}/instances/${name}/${name}/metadata`],
        ['history', `services/${name}/history`],
        ['node', `nodes/${name}/health-checks`],
        ['value', `kv/folder/?selected=${encodeURIComponent(`folder/${text}`)}`],
    ] as const;
    test(`detail pages render a ${kind} name as text and keep their layout`, async ({ page }) => {
        for (const [of, path] of pages) {
            await showsAsText(page, `${of}-${kind}`, path, text.slice(0, 100));
            const head = await page.getByRole('heading', { level: 1 }).boundingBox();
            expect.soft(head?.height, `heading height of ${of}`).toBeLessThan(200);
        }
    });
}

test('invisible characters in names are revealed', async ({ page }) => {
    for (const [, path] of LISTS.slice(0, 7)) {
        await page.goto(`${agent.url}/ui/dc1/${path}`);
        await expect.soft(page.getByRole('main'), path).toContainText('invoiceU+202Egnp.exe');
    }
});
