import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { fitsInAllWidths } from '../support/appearance';
import { ROOT } from '../support/directories';
import { freePorts } from '../support/ports';
import { expect, test } from '../support/test';

// The tests of the manual's site share one build, so they run in one worker.
test.describe.configure({ mode: 'default' });

const PHONE = { width: 390, height: 844 };

/** The pages in the indexes, as paths on the site. */
const PAGES = ['docs/README.md', 'docs/topics.md', 'docs/internals/README.md'].flatMap((index) =>
    [...readFileSync(join(ROOT, index), 'utf8').matchAll(/^\| \[.+?\]\(([^#)]+)/gm)].map(([, path = '']) =>
        join('/', dirname(index), path.replace(/\.md$/, '.html')).replace('README.html', ''),
    ),
);

let server: ChildProcess;
let site: string;

test.beforeAll(async () => {
    test.setTimeout(600_000);
    const [port] = await freePorts(1);
    site = `http://127.0.0.1:${port}`;
    server = spawn(join(ROOT, 'tools/site/run'), ['serve', `${port}`]);
    await new Promise<void>((resolve, reject) => {
        let output = '';
        for (const stream of [server.stdout, server.stderr]) {
            stream?.on('data', (chunk) => {
                output += chunk;
                if (String(chunk).includes(site)) {
                    resolve();
                }
            });
        }
        server.on('close', () => reject(new Error(`tools/site/run exited:\n${output}`)));
    });
});

test.afterAll(() => server.kill());

/** Waits until the page's scripts have taken over, because clicks do nothing before that. */
async function open(page: Page, path: string): Promise<void> {
    await page.goto(site + path);
    await page.waitForFunction(() => '__vue_app__' in (document.querySelector('#app') ?? {}));
}

function sidebarLink(page: Page, path: string): Locator {
    return page.locator(`.VPSidebar a[href="${path}"]`);
}

test('a section and then a link lead to a page', async ({ page }) => {
    await open(page, '/');
    await fitsInAllWidths(page, 'site-home');
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.locator('.VPSidebar').getByRole('heading', { name: 'Operations', exact: true }).click();
    await sidebarLink(page, '/docs/operate/failures/damaged-files.html').click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Damaged files');
});

test('the site opens with the guide, and leads to its first page', async ({ page }) => {
    await open(page, '/');
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Praetor manual');
    await page.locator('.pager-link.next').click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Demo');
});

test('on a phone, the menu lists every page', async ({ page }) => {
    await page.setViewportSize(PHONE);
    await open(page, '/');
    await page.getByRole('button', { name: 'Menu' }).click();
    const shown = await page
        .locator('.VPSidebar a:visible')
        .evaluateAll((links) => links.map((link) => (link as HTMLAnchorElement).pathname));
    expect(shown).toEqual(['/overview.html', '/', ...PAGES]);
    await sidebarLink(page, '/docs/reference/ports.html').click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Ports');
});

test('on a phone, the last column of a wide table needs no sideways scrolling', async ({ page }) => {
    await page.setViewportSize(PHONE);
    await open(page, '/docs/reference/settings.html');
    const description = page.getByText('Time for which a request waits for a leader.');
    expect(await description.evaluate((cell) => cell.getBoundingClientRect().right)).toBeLessThanOrEqual(PHONE.width);
});

test('search finds tasks, settings, commands and errors', async ({ page }) => {
    await open(page, '/');
    await page.getByRole('button', { name: 'Search' }).click();
    const results = page.locator('a.result');
    const firstResults = () => results.evaluateAll((all) => all.slice(0, 5).map((link) => link.getAttribute('href')));
    for (const [query, path] of [
        ['How do I rotate the gossip key?', '/docs/operate/security/revoke-node.html'],
        ['uninstall', '/docs/start/install.html'],
        ['rename a node', '/docs/operate/maintenance/rename-node.html'],
        ['listen on all interfaces', '/docs/reference/ports.html'],
        ['consul-template', '/docs/develop/integrations/consul-template.html'],
        // Word endings
        ['rotating the CA', '/docs/operate/security/rotate-ca.html'],
        ['scheduling', '/docs/operate/maintenance/scheduled-snapshots.html'],
        // Synonyms
        ['unregister', '/docs/develop/services.html'],
        ['k8s', '/docs/operate/setup/kubernetes.html'],
        ['drain a node', '/docs/develop/services.html'],
        // The description in the index
        ['shut out a retired machine', '/docs/operate/security/revoke-node.html'],
        // Exact names
        ['rpc_hold_timeout', '/docs/reference/settings.html'],
        ['force-leave', '/docs/reference/commands.html'],
        ['ACL not found', '/docs/operate/failures/troubleshooting.html'],
        ['No cluster leader', '/docs/operate/failures/troubleshooting.html'],
    ] as const) {
        await page.getByRole('searchbox').fill(query);
        await expect.poll(firstResults, query).toContainEqual(expect.stringContaining(path));
    }
    await results.first().click();
    await expect(page).toHaveURL(/\/docs\/operate\//);
});

test('a diagram follows the color scheme', async ({ page }) => {
    await open(page, '/docs/mesh/overview.html');
    const box = page.locator('.diagram svg .node :is(rect, path)').first();
    await expect(box).toBeVisible();
    const light = await box.evaluate((element) => getComputedStyle(element).fill);
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect(box).not.toHaveCSS('fill', light);
    await box.scrollIntoViewIfNeeded();
    await fitsInAllWidths(page, 'site-diagram');
});

test('templates and placeholders are text, and a linked file is a page', async ({ page }) => {
    await open(page, '/docs/monitoring/alerts.yml.html');
    await expect(page.getByRole('main')).toContainText('{{ $labels.instance }}');
    await open(page, '/docs/reference/commands.html');
    await expect(page.getByRole('main')).toContainText(/<\w+>/);
});

test('every page fits a phone, draws its diagrams and hides its test commands', async ({ page }) => {
    test.setTimeout(600_000);
    await page.setViewportSize(PHONE);
    await open(page, '/');
    for (const path of PAGES) {
        await sidebarLink(page, path).dispatchEvent('click');
        await expect(page.locator(`.VPSidebar .is-active a[href="${path}"]`)).toBeAttached();
        await expect(page.locator('.diagram:not(:has(svg))'), path).toHaveCount(0);
        const { width, text } = await page.evaluate(() => ({
            width: document.documentElement.scrollWidth,
            text: [...document.querySelectorAll('main :is(p, li)')].map((block) => block.textContent).join('\n'),
        }));
        expect.soft(width, `the width of ${path}`).toBeLessThanOrEqual(PHONE.width);
        expect.soft(text, path).not.toMatch(/^\s*<!-- run.* -->$/m);
    }
});
